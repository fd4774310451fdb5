# Starts the test runners so that a run fails if it leaves out what it should test. Sourced, not run.
# Playwright and Catch2 need no help, and CMakePresets.json makes CTest fail if it selects no test at all.

# listed_tests PRESET OPTION...: the names of the tests that CTest would run.
listed_tests() { ctest --preset "$1" --show-only "${@:2}" | sed -n 's/^ *Test *#[0-9]*: //p'; }

# run_ctest PRESET LABELS [OPTION]...: runs the tests with any of the labels, as in 'core|sims'. Each label must select some.
run_ctest() {
  local preset=$1 wanted=$2 label unlabeled
  shift 2
  for label in ${wanted//|/ }; do
    [[ $(listed_tests "$preset" -L "$label" "$@") ]] || fail "test: no test of the $preset build matches -L $label $*"
  done
  # CTest lists a placeholder without a label for a program that isn't built. That is fine for a part that isn't wanted.
  unlabeled=$(listed_tests "$preset" -LE 'core|sims' | awk -v "wanted=^($wanted)-" '!/_NOT_BUILT/ || $0 ~ wanted')
  [[ ! $unlabeled ]] || fail "test: these tests would never run, because they have neither the label core nor sims:
$unlabeled"
  ctest --preset "$preset" -L "$wanted" "$@"
}

# run_node ARGUMENT...: runs tests with Node.js, which succeeds even if it finds none or skips them all.
run_node() {
  local log status=0
  log=$(mktemp)
  node "$@" | tee "$log" || status=$?
  if ((!status)) && ! grep -aqE '(#|ℹ) pass [1-9]' "$log"; then
    echo "No test ran in: node $*" >&2
    status=1
  fi
  rm "$log"
  return $status
}
