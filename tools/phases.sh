# Runs the phases of tools/test, several at a time, and records how long each takes. Sourced, not run.

logs=build/logs
rm -rf "$logs"
mkdir -p "$logs"

# phase NAME COMMAND...: logs the command's output. Shows all of it on failure, and only its closing lines otherwise.
phase() {
  local name=$1 start=$SECONDS log
  shift
  if ! grep -qiE -e "${PHASES:-}" <<<"$name"; then
    echo "$name" >>"$logs/skipped"
    return
  fi
  log=$logs/$(tr -cs '[:alnum:]\n' - <<<"${name,,}").txt
  say "$name ($log)"
  if ! "$@" >"$log" 2>&1; then
    cat "$log"
    [[ ${KEEP_GOING:-} ]] || fail "test: '$name' failed after $((SECONDS - start)) s"
    say "$name: FAILED after $((SECONDS - start)) s"
    printf '%5d s  %s (%s)\n' $((SECONDS - start)) "$name" "$log" >>"$logs/failed"
    return
  fi
  printf '%5d s  %s\n' $((SECONDS - start)) "$name" >>"$logs/times"
  printf '%s\n' "$(say "$name: passed in $((SECONDS - start)) s" && closing_lines "$log")"
}

# A test runner's summary, without the lines for each test or compiled file.
closing_lines() {
  tail -n 12 "$1" | grep -vE '^$|^\[[0-9]+/[0-9]+\]|Start +[0-9]+:|Test +#[0-9]+:|^(ok |# Subtest|  (---|\.\.\.|duration_ms))|✓' || true
}

# in_parallel FUNCTION...: runs the functions at the same time, so that one phase's single-threaded stretch doesn't leave
# cores idle. The first failure stops the others.
in_parallel() {
  local lane
  set -m # gives each lane a process group, which can be stopped as a whole
  for lane in "$@"; do
    "$lane" </dev/null &
  done
  set +m
  trap 'for lane in $(jobs -p); do kill -- "-$lane" 2>/dev/null || true; done' EXIT
  for lane in "$@"; do
    wait -n || exit 1
  done
  trap - EXIT
}

# finish MESSAGE: shows the times, and MESSAGE only if every phase ran and passed.
finish() {
  [[ -e $logs/times || -e $logs/failed ]] || fail "test: PHASES='${PHASES:-}' matches none of these phases:
$(<"$logs/skipped")"
  [[ ! -e $logs/times ]] || cat "$logs/times"
  printf '%5d s  %s\n' "$SECONDS" 'In total (phases overlap)'
  [[ ! -e $logs/failed ]] || fail "test: these phases failed:
$(<"$logs/failed")"
  if [[ -e $logs/skipped ]]; then say "These phases passed. PHASES left out $(wc -l <"$logs/skipped") others"; else say "$1"; fi
}
