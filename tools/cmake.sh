# What the tools that call CMake share. Sourced, not run.

cores=$(getconf _NPROCESSORS_ONLN)
! command -v nproc >/dev/null || cores=$(nproc) # this one respects a container's CPU set
export CMAKE_BUILD_PARALLEL_LEVEL=${CMAKE_BUILD_PARALLEL_LEVEL:-$cores} CTEST_PARALLEL_LEVEL=${CTEST_PARALLEL_LEVEL:-$cores}

# Debian's em++ is a Python program. Start the system's Python directly, not through a version manager's shim.
[[ $(command -v em++) != /usr/bin/em++ ]] || export EMSDK_PYTHON=${EMSDK_PYTHON:-/usr/bin/python3}

# Compilers and linkers spend much of their time in page faults. This lets glibc's allocator use huge pages.
export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}

is_sim() { [[ $1 =~ ^[a-z0-9_-]+$ && -e sims/${1//-/_}/about.json ]]; }

sim_ids() { printf '%s\n' sims/*/about.json | cut -d/ -f2 | tr _ - | paste -sd ' '; }

# Puts the Emscripten of tools/newest-emscripten first on the PATH.
use_newest_emscripten() {
  tools/newest-emscripten
  PATH=$PWD/.deps/newest/emscripten:$PATH
}

# configure PRESET [OPTION]...: runs CMake, unless the current preset is already configured with these options.
configure() {
  local preset=$1 record=build/$1/configured-with log emscripten
  shift
  # A build folder keeps its first compiler forever, so start over if the PATH now has another Emscripten.
  emscripten=$(sed -n 's/^EM_CONFIG:FILEPATH=//p' "build/$preset/CMakeCache.txt" 2>/dev/null || true)
  [[ ! $emscripten || $emscripten -ef $(command -v em-config) ]] || rm -r "build/$preset"
  [[ -e build/$preset/build.ninja && $record -nt CMakePresets.json && $(<"$record") == "$*" ]] && return
  say "Configuring the $preset build"
  log=$(cmake --preset "$preset" "$@" 2>&1) || fail "CMake could not configure $preset:
$log"
  echo "$*" >"$record"
}
