if (document.readyState === 'loading') document.addEventListener('readystatechange', begin, { once: true });
else begin();

function begin(): void {
  showEarly();
  const back = document.querySelector<HTMLAnchorElement>('main a.back');
  const lesson = pageIn('index.html');
  if (lesson !== 'index.html') back?.setAttribute('href', lesson);
  if (back && !embedded) leadBack(back, earlyWords()(early_back));
}
