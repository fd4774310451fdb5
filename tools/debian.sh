# Installs Debian packages, and fetches those of other releases into .deps. Sourced, not run.

deps=$PWD/.deps

# apt_install PACKAGE...: as root, or through sudo where it exists. If this system doesn't offer some of the packages, as
# Ubuntu doesn't offer Debian's browsers, it installs the others and then fails with their names and $advice.
apt_install() {
  local as_root=() offered=() unknown=() package policies
  if (($(id -u) != 0)); then
    command -v sudo >/dev/null ||
      fail "$(basename "$0"): there is no sudo here. Run this as root, then start again: apt-get update && apt-get install --no-install-recommends $*"
    as_root=(sudo)
  fi
  say "Installing $* with ${as_root[*]:+sudo }apt (up to a few minutes)"
  "${as_root[@]}" apt-get update -qq
  policies=$'\n'$(LC_ALL=C apt-cache policy "$@" | sed -n '/^[^ ]/h; /^  Candidate: [0-9]/{g;p;}')
  for package in "$@"; do
    if [[ $policies == *$'\n'"$package:"* ]]; then offered+=("$package"); else unknown+=("$package"); fi
  done
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${offered[@]}" >/dev/null
  ((!${#unknown[@]})) ||
    fail "$(basename "$0"): this system's apt doesn't offer ${unknown[*]}. Install that another way, or use the dev container. ${advice:-}"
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
  echo "$package" >"$folder.part/.package"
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
