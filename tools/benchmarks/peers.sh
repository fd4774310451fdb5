# Installs the npm packages that the benchmarks compare with. Sourced, not run.

peers=build/bench/peers

install_peers() {
  ! cmp -s tools/benchmarks/package-lock.json "$peers/.installed-lock" || return 0
  say "Installing the npm packages to compare with"
  mkdir -p "$peers"
  cp tools/benchmarks/package.json tools/benchmarks/package-lock.json "$peers"
  npm ci --prefix "$peers" --no-audit --no-fund --loglevel=error
  cp tools/benchmarks/package-lock.json "$peers/.installed-lock"
}
