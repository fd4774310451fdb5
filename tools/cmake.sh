# What the tools that call CMake share. Sourced, not run.

. tools/lock.sh
. tools/programs.sh

cores=$(getconf _NPROCESSORS_ONLN)
! command -v nproc >/dev/null || cores=$(nproc) # this one respects a container's CPU set
export CMAKE_BUILD_PARALLEL_LEVEL=${CMAKE_BUILD_PARALLEL_LEVEL:-$cores} CTEST_PARALLEL_LEVEL=${CTEST_PARALLEL_LEVEL:-$cores}

# Debian's em++ is a Python program. Start the system's Python directly, not through a version manager's shim.
[[ $(command -v em++) != /usr/bin/em++ ]] || export EMSDK_PYTHON=${EMSDK_PYTHON:-/usr/bin/python3}

# Compilers and linkers spend much of their time in page faults. This lets glibc's allocator use huge pages.
export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}

is_sim() { [[ $1 =~ ^[a-z0-9_-]+$ && -e sims/${1//-/_}/about.json ]]; }

sim_ids() { printf '%s\n' sims/*/about.json | cut -d/ -f2 | tr _ - | paste -sd ' ' -; }

# pictures_of SIM...: the lines of these sims in the list of golden pictures.
pictures_of() { awk -v "sims= $* " 'index(sims, " " $5 " ")' tests/golden/pictures/pictures.txt; }

# Puts the Emscripten of tools/newest-emscripten first on the PATH.
use_newest_emscripten() {
  tools/newest-emscripten
  PATH=$PWD/.deps/newest/emscripten:$PATH
}

# configure PRESET [OPTION]...: runs CMake, unless the current preset is already configured with these options.
configure() {
  local preset=$1 folder=build/$1 record=build/$1/configured-with
  local choices="${*:2} ${MICROSIMS_WARNINGS_AS_ERRORS:-}" # the presets read this variable
  shift
  can_reuse "$folder" || rm -r "$folder"
  [[ -e $folder/build.ninja && $record -nt CMakePresets.json && $(cat "$record") == "$choices" ]] && return
  say "Configuring the $preset build"
  rm -f "$record"
  mkdir -p "$folder"
  with_progress CMake logged "$folder/configure.log" cmake --preset "$preset" "$@" || fail "CMake could not configure $preset:
$(cat "$folder/configure.log")"
  echo "$choices" >"$record"
}

# prove_toolchain PRESET: says which Emscripten the build uses, and stops if it can't link the trial of web/CMakeLists.txt.
# Ninja repeats a successful trial only if its options change.
prove_toolchain() {
  local folder=build/$1 emscripten
  local log=$folder/trial.log
  emscripten="Emscripten $(cached "$folder" MICROSIMS_EMSCRIPTEN_VERSION) in $(cached "$folder" MICROSIMS_EMSCRIPTEN_ROOT)"
  say "Using $emscripten"
  with_progress 'Trying Emscripten' logged "$log" cmake --build "$folder" --target trial && return
  tail -n 30 "$log" >&2
  fail "$emscripten can't build a tiny test program, so the sims weren't compiled. The full output is in $log.
Repair that Emscripten, or put another one first on the PATH. See \"Other systems\" in CONTRIBUTING.md."
}

# configure_sims SIM...: configures the preset `sim` with only these sims.
configure_sims() {
  local folders=("${@//-/_}")
  configure sim "-DMICROSIMS_ONLY_SIMS=$(IFS=';' && echo "${folders[*]}")"
}

# has_target PRESET TARGET
has_target() { grep -q "^build $2:" "build/$1/build.ninja"; }

# A build folder keeps its path and its first compiler forever, and a first run of CMake that was interrupted can leave
# wrong answers in its cache. Homebrew's upgrades keep em-config in place, but delete the folder behind it.
can_reuse() {
  local emscripten root
  [[ -e $1 ]] || return 0
  [[ -e $1/build.ninja && $(cached "$1" CMAKE_HOME_DIRECTORY) == "$PWD" ]] || [[ ! -e $1/CMakeFiles ]] || return 1
  root=$(cached "$1" MICROSIMS_EMSCRIPTEN_ROOT)
  [[ ! $root || -d $root ]] || return 1
  emscripten=$(cached "$1" EM_CONFIG)
  [[ ! $emscripten || $emscripten -ef $(type -P em-config) ]]
}

# cached FOLDER VARIABLE: the value in that build folder's CMake cache.
cached() { sed -n "s/^$2:[A-Z]*=//p" "$1/CMakeCache.txt" 2>/dev/null || true; }
