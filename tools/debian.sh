# Installs Debian packages, and fetches those of other releases into .deps. Sourced, not run.

deps=$PWD/.deps
apt_not_offered=$deps/apt-not-offered
apt_unfinished=$deps/apt-unfinished # lists the packages of an installation until it has succeeded

can_use_apt() { command -v apt-get >/dev/null && { (($(id -u) == 0)) || command -v sudo >/dev/null; }; }

as_root() {
  local sudo=(sudo)
  (($(id -u) != 0)) || sudo=()
  "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive "$@" >/dev/null
}

apt_update() {
  say "Updating apt's list of packages, as root"
  as_root true || return # sudo asks for its password before any progress is shown
  with_progress apt as_root apt-get update -qq
}

# offered_version PACKAGE: the upstream version that apt would install, if it offers one.
offered_version() { LC_ALL=C apt-cache policy "$1" | sed -nE 's/^  Candidate: ([0-9]+:)?([0-9]+(\.[0-9]+)*).*/\2/p' | sed -n 1p; }

# apt_install_offered PACKAGE...: after apt_update, installs those that this system offers, and lists the others in
# $apt_not_offered.
apt_install_offered() {
  local packages=("$@") offered=() package policies
  mkdir -p "$deps"
  say "Installing ${*:-the remaining packages} with apt, as root (up to a few minutes)"
  if [[ -e $apt_unfinished ]]; then
    while read -r package; do packages+=("$package"); done <"$apt_unfinished"
    # apt refuses to run after dpkg was interrupted. What dpkg can't finish for lack of a dependency, apt then does.
    with_progress apt as_root dpkg --configure --pending 2>/dev/null || true
    with_progress apt as_root apt-get install -y -qq --no-install-recommends --fix-broken --no-remove || return
  fi
  policies=$'\n'$(LC_ALL=C apt-cache policy "${packages[@]}" | sed -n '/^[^ ]/h; /^  Candidate: [0-9]/{g;p;}')
  for package in "${packages[@]}"; do
    if [[ $policies == *$'\n'"$package:"* ]]; then offered+=("$package"); else echo "$package" >>"$apt_not_offered"; fi
  done
  printf '%s\n' "${offered[@]}" >"$apt_unfinished"
  with_progress apt as_root apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=600 "${offered[@]}" || return
  rm "$apt_unfinished"
}

# apt_install PACKAGE...: installs all of them, or fails.
apt_install() {
  can_use_apt && apt_update && apt_install_offered "$@" && dpkg --status "$@" >/dev/null ||
    fail "$(basename "$0"): couldn't install $* with apt. Install that as root or another way, then start again."
}

# The Debian mirror that this machine uses: it has the packages of every release. Empty on other systems.
debian_mirror() {
  {
    apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian'
    # On a fresh machine apt has no package lists yet, so go by its sources.
    apt-get update --print-uris | sed -n "s|^'\(.*/\)dists/$(debian_release)/InRelease.*|\1|p"
  } 2>/dev/null | sed -n 1p || true
}

# apt_of SUITE COMMAND...: runs an apt command with a package list and state of its own, from that mirror. It checks
# the signatures.
apt_of() {
  local suite=$1 program=$2 private=$deps/apt/$1 mirror kind=deb-src
  shift 2
  local options=(-qq -o "Dir::Etc::SourceList=$private/sources.list" -o Dir::Etc::SourceParts=/dev/null
    -o "Dir::State::Lists=$private/lists" -o "Dir::Cache=$private/cache" -o APT::Sandbox::User=root)
  if [[ ! -e $private/updated ]]; then
    mirror=$(debian_mirror)
    [[ $mirror ]] || fail "$(basename "$0"): apt knows no mirror of Debian here"
    mkdir -p "$private/lists/partial" "$private/cache/archives/partial"
    [[ ! ${only_programs:-} ]] || kind=deb
    echo "$kind [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main" >"$private/sources.list"
    apt-get "${options[@]}" update
    touch "$private/updated"
  fi
  "$program" "${options[@]}" "$@"
}

# fetch_source FOLDER SUITE PACKAGE: unpacks the upstream release of a source package into .deps/FOLDER.
fetch_source() {
  local folder=$deps/$1 suite=$2 package=$3
  rm -rf "$folder.part"
  mkdir -p "$folder.part/download"
  (cd "$folder.part/download" && apt_of "$suite" apt-get source --download-only --tar-only "$package")
  tar -xf "$folder.part/download"/*.orig.tar.* -C "$folder.part" --strip-components=1
  rm -rf "$folder.part/download" "$folder"
  mv "$folder.part" "$folder"
}

# The code name of this machine's Debian release, such as bookworm. Empty on other systems.
debian_release() {
  ! grep -qsx ID=debian /etc/os-release || sed -n 's/^VERSION_CODENAME=//p' /etc/os-release
}

# unpack_programs FOLDER PACKAGE...: unpacks packages of this release into .deps/FOLDER, along with the shared libraries
# that the machine lacks. Unlike installing them, this needs no root, runs no package script and starts no service.
unpack_programs() {
  local folder=$deps/$1 work libraries package
  shift
  mkdir -p "$deps"
  work=$(mktemp -d "$folder.part.XXXX")
  (
    trap 'rm -rf "$work"' EXIT
    local deps=$work only_programs=1 release
    release=$(debian_release)
    mkdir "$work/download" "$work/root"
    cd "$work/download"
    # The filter leaves out PostgreSQL's optional JIT compiler and Debian's Perl wrappers.
    libraries=$(apt_of "$release" apt-get install --simulate --no-install-recommends "$@" |
      awk '$1 == "Inst" && $2 ~ /^lib/ && $3 !~ /^\[/ && $2 !~ /llvm|z3|perl|^libc-/ { print $2 }')
    # shellcheck disable=SC2086 # one word per package
    apt_of "$release" apt-get download "$@" $libraries
    for package in *.deb; do dpkg-deb --extract "$package" "$work/root"; done
    [[ -e $folder ]] || mv "$work/root" "$folder"
  )
}
