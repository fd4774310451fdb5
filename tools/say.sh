# What every command in this folder starts with: messages, progress and --help. Sourced, not run.

# Before version 4.4, bash treats an empty array as an unset variable. macOS has 3.2.
((BASH_VERSINFO[0] >= 5)) || set +u

say() { printf '\033[1m==>\033[0m %s\n' "$*"; }

fail() {
  printf '\033[31merror:\033[0m %s\n' "$*" >&2
  exit 1
}

# logged FILE COMMAND...
logged() { "${@:2}" >"$1" 2>&1; }

# done_so_far LOG: how far Ninja, CTest or Playwright has come, such as "140 of 230 files, ". Empty for other programs.
done_so_far() {
  tail -n 40 "$1" 2>/dev/null | sed -nE '
    s|^.*\[([0-9]+)/([0-9]+)\] .* › .*|\1 of \2 tests, |p
    s|^\[([0-9]+)/([0-9]+)\] .*|\1 of \2 files, |p
    s|^ *([0-9]+)/([0-9]+) Test .*|\1 of \2 tests, |p' | tail -n 1 || true
}

# with_progress LABEL COMMAND...: runs the command, and prints the elapsed time every 15 seconds. If the command is
# `logged`, it also says how much is done.
with_progress() {
  local label=$1 start=$SECONDS due=15 ticker status=0 log=/dev/null
  shift
  [[ $1 != logged ]] || log=$2
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    ((SECONDS - start >= due)) || continue
    [[ ! -t 1 ]] || printf '\r\033[K' # Ninja's status line has no line break
    printf '    %s: %s%d s so far\n' "$label" "$(done_so_far "$log")" "$due"
    due=$((due + 15))
  done 6>&- 7>&- 8>&- 9>&- & # without the locks of lock.sh
  ticker=$!
  disown "$ticker"
  "$@" || status=$?
  kill -KILL "$ticker" 2>/dev/null || true
  return "$status"
}

# Names the command at which a script stopped; sourcing this file sets the trap. Bash 3.2 would also run it for some
# failures that the script handles.
((BASH_VERSINFO[0] < 4)) || trap 'fail "$(basename "$0"): line $LINENO failed: $BASH_COMMAND"' ERR

# With --help a command prints the comment at its top, before it does or installs anything.
for argument in "$@"; do
  if [[ $argument == --help || $argument == -h ]]; then
    cd "$OLDPWD" # the path in $0 is relative to it
    sed -n '1d; /^#/!q; s/^# \{0,1\}//p' "$0"
    exit
  fi
done

cd -P . # CMake remembers paths, so they must not depend on which symbolic link led here
