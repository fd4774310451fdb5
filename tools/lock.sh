# Makes a command wait while another one uses the same folders. Sourced, not run.
#
# A lock is an open file, so the system releases it however the command ends. A command that needs several takes them in
# the order below, which rules out deadlock.

lock_holder="tools/${0##*/}${*:+ $*}"

# lock watch|native|web|setup: holds that lock until this shell ends. The commands that it starts share the lock.
lock() {
  local file=$PWD/build/locks/$1 descriptor
  [[ ${MICROSIMS_LOCKS:-} != *"<$file>"* ]] || return 0
  mkdir -p build/locks
  case $1 in
    watch) descriptor=6 && exec 6>>"$file" ;;
    native) descriptor=7 && exec 7>>"$file" ;; # the native builds, and the tests' logs
    web) descriptor=8 && exec 8>>"$file" ;;    # the WebAssembly builds, and the pages
    setup) descriptor=9 && exec 9>>"$file" ;;  # .deps and node_modules
  esac
  if ! try_lock "$descriptor"; then
    say "Waiting for $(cat "$file"), which is using the same folders"
    # This file asks the server's background build to make way (tools/finish-build.mjs).
    [[ ${MICROSIMS_BACKGROUND:-} ]] || touch "$file.wanted"
    with_progress Waiting wait_for_lock "$descriptor"
    [[ ${MICROSIMS_BACKGROUND:-} ]] || rm -f "$file.wanted"
  fi
  echo "${MICROSIMS_LOCK_HOLDER:-$lock_holder} (process $$)" >"$file"
  export MICROSIMS_LOCKS="${MICROSIMS_LOCKS:-}<$file>"
}

# Linux has flock, and macOS has Perl. Where neither exists, nothing waits.
try_lock() {
  if command -v flock >/dev/null; then
    flock -n "$1"
  elif command -v perl >/dev/null; then
    perl -MFcntl=:flock -e 'exit !flock(STDOUT, LOCK_EX | LOCK_NB)' >&"$1"
  fi
}

wait_for_lock() {
  if command -v flock >/dev/null; then
    flock "$1"
  else
    perl -MFcntl=:flock -e 'exit !flock(STDOUT, LOCK_EX)' >&"$1"
  fi
}
