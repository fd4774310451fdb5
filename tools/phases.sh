# Runs the phases of tools/test, several at a time, and records how long each takes. Sourced, not run.

logs=build/logs
rm -rf "$logs"
mkdir -p "$logs"

is_selected() {
  [[ ! ${PHASES:-} ]] || grep -qiE -e "$PHASES" <<<"$1" && return
  echo "$1" >>"$logs/deselected"
  return 1
}

# skip NAME REASON: for a check that can't run on this system. In CI, that is a failure.
skip() {
  is_selected "$1" || return 0
  [[ ! ${CI:-} ]] || fail "test: '$1' can't be skipped in CI, but $2"
  say "$1: skipped, because $2"
  printf 'skipped  %s (%s)\n' "$1" "$2" >>"$logs/skipped"
}

# Shows the compiler warnings in a log. In CI they are a failure, even in a library, which -Werror doesn't cover.
check_warnings() { ! grep -aE '(^em\+\+|^emcc|^cc1plus|:[0-9]+): warning: ' "$1" || [[ ! ${CI:-} ]]; }

# phase NAME COMMAND...: logs the command's output. Shows it on failure, and only its closing lines otherwise.
phase() {
  local name=$1 start=$SECONDS log
  shift
  is_selected "$name" || return 0
  log=$logs/$(tr '[:upper:]' '[:lower:]' <<<"$name" | tr -cs '[:alnum:]\n' -).txt
  say "$name ($log)"
  if ! with_progress "$name" logged "$log" in_subshell "$@" || ! check_warnings "$log"; then
    without_browser_progress "$log"
    [[ ${KEEP_GOING:-} ]] || fail "test: '$name' failed after $((SECONDS - start)) s"
    say "$name: FAILED after $((SECONDS - start)) s"
    printf '%5d s  %s (%s)\n' $((SECONDS - start)) "$name" "$log" >>"$logs/failed"
    return
  fi
  printf '%5d s  %s\n' $((SECONDS - start)) "$name" >>"$logs/times"
  printf '%s\n' "$(say "$name: passed in $((SECONDS - start)) s" && closing_lines "$log")"
}

# A function that calls `fail` ends only its own phase, whose log is then shown.
in_subshell() { ("$@"); }

# Playwright prints a line for every test, which would leave a failure's details hundreds of lines from the end.
without_browser_progress() { grep -avE '\[[0-9]+/[0-9]+\] [^ ]+\.spec\.ts:' "$1" || true; }

# A test runner's summary, without the lines for each test or compiled file.
closing_lines() {
  tail -n 12 "$1" | grep -vE '^$|\[[0-9]+/[0-9]+\]|Start +[0-9]+:|Test +#[0-9]+:|^(ok |# Subtest|  (---|\.\.\.|duration_ms))|✓|s so far$' || true
}

# in_parallel FUNCTION...: runs the functions at the same time, so that one phase's single-threaded stretch doesn't leave
# cores idle. The first failure stops the others.
in_parallel() {
  local lane running=() i
  set -m # gives each lane a process group, which can be stopped as a whole
  for lane in "$@"; do
    "$lane" </dev/null &
    running+=($!)
  done
  set +m
  trap 'for lane in $(jobs -p); do kill -- "-$lane" 2>/dev/null || true; done' EXIT
  while ((${#running[@]})); do # bash 3.2 has no `wait -n`
    sleep 0.2
    for i in "${!running[@]}"; do
      ! kill -0 "${running[i]}" 2>/dev/null || continue
      wait "${running[i]}" || exit 1
      unset "running[$i]"
    done
  done
  trap - EXIT
}

# finish MESSAGE: shows the times, and MESSAGE only if every phase ran and passed.
finish() {
  [[ -e $logs/times || -e $logs/failed || -e $logs/skipped ]] || fail "test: PHASES='${PHASES:-}' matches none of these phases:
$(<"$logs/deselected")"
  [[ ! -e $logs/times ]] || cat "$logs/times"
  [[ ! -e $logs/skipped ]] || cat "$logs/skipped"
  printf '%5d s  %s\n' "$SECONDS" 'In total (phases overlap)'
  [[ ! -e $logs/failed ]] || fail "test: these phases failed:
$(<"$logs/failed")"
  if [[ -e $logs/deselected ]]; then
    say "These phases passed. PHASES left out $(grep -c . "$logs/deselected") others"
  elif [[ -e $logs/skipped ]]; then
    say "Every phase that can run on this system passed, and $(grep -c . "$logs/skipped") had to be skipped"
  else
    say "$1"
  fi
}
