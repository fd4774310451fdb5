# Finds installed programs and their versions. Sourced, not run.

# has PROGRAM: under WSL, Windows's programs are on the PATH too, but they can't build for Linux.
has() {
  local path
  path=$(type -P "$1") && [[ ! ${WSL_DISTRO_NAME:-} || $path != */mnt/[a-z]/* ]]
}

# version_of PROGRAM: prints nothing if it isn't installed.
version_of() {
  "$1" --version 2>/dev/null | sed -nE 's/\([^)]*\)//g; s/^([^ ]+ )?[^0-9]*([0-9]+(\.[0-9]+)*).*/\2/p' | sed -n 1p || true
}

# is_older VERSION MINIMUM
is_older() { [[ $1 && $(printf '%s\n' "$2" "$1" | sort -t. -k1,1n -k2,2n -k3,3n | sed -n 1p) != "$2" ]]; }

oldest_emscripten=3.1.6
has_usable_emscripten() { has emcc && ! is_older "$(version_of emcc)" $oldest_emscripten; }

# tools/setup installs Emscripten here if the system has no usable one. The folder goes on the PATH even before it
# exists, because the calling script may run tools/setup next.
if [[ ! -e .deps/emsdk ]] || ! has_usable_emscripten; then PATH=$PWD/.deps/emsdk/upstream/emscripten:$PATH; fi

# Each major version of clang-format lays code out differently.
find_clang_format() {
  local program
  for program in clang-format-14 clang-format; do
    if [[ $(version_of $program) == 14.* ]]; then echo $program && return; fi
  done
}

# Each version of clang-tidy has other checks, and this one can't parse the headers of a later GCC.
has_pinned_clang_tidy() { [[ $(version_of clang-tidy) == 14.* && $(version_of g++) == 12.* ]]; }

has_pinned_shellcheck() { [[ $(version_of shellcheck) == 0.9.* || $(version_of shellcheck) == 0.10.* ]]; }

# Prints the path of the browser for the tests, if there is one. Ubuntu's snap can't use Playwright's profile folders.
find_chromium() {
  local program path
  for program in "${CHROMIUM:-chromium-headless-shell}" chromium google-chrome google-chrome-stable \
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'; do
    if path=$(type -P "$program") && [[ $path != /snap/* ]]; then echo "$path" && return; fi
  done
  path=$(node -p "require('@playwright/test').chromium.executablePath()" 2>/dev/null || true)
  [[ ! -x $path ]] || echo "$path"
}
