#include "watchdog.hpp"

#if (defined(__unix__) || defined(__APPLE__)) && !defined(__EMSCRIPTEN__)

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <string_view>

namespace distributed::simulation {
namespace {

// Waits for a byte, which means that the search has returned. False if the program ends first.
bool awaits_return(int pipe_end, pid_t program) {
  // Another child of the program may have inherited the pipe and hold it open, so the end of the
  // file alone can't be relied on.
  constexpr int interval_ms = 100;
  pollfd input{.fd = pipe_end, .events = POLLIN, .revents = 0};
  while (poll(&input, 1, interval_ms) <= 0) {
    if (getppid() != program) return false;
  }
  char byte = 0;
  return read(pipe_end, &byte, 1) == 1;
}

// It mustn't allocate, because another thread may have held the allocator's lock at the fork.
void print_seed(std::uint64_t seed) {
  constexpr std::string_view words = "\nThe program ended while the harness was running seed ";
  std::array<char, words.size() + 21> line{};
  char* end = std::copy(words.begin(), words.end(), line.data());
  end = std::to_chars(end, &line.back(), seed).ptr;
  *end++ = '\n';
  [[maybe_unused]] const ssize_t written =
      write(STDERR_FILENO, line.data(), static_cast<std::size_t>(end - line.data()));
}

}  // namespace

Watchdog::Watchdog(std::uint64_t first_seed) {
  void* const shared =
      mmap(nullptr, sizeof *seed_, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED) return;  // NOLINT(performance-no-int-to-ptr)
  seed_ = static_cast<std::uint64_t*>(shared);
  *seed_ = first_seed;
  if (pipe(pipe_) != 0) return;
  for (const int end : pipe_) fcntl(end, F_SETFD, FD_CLOEXEC);

  const pid_t program = getpid();
  child_ = fork();
  if (child_ != 0) return;
  // Ctrl-C goes to the whole process group, and the child has to outlive it.
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, nullptr);
  close(pipe_[1]);
  if (!awaits_return(pipe_[0], program)) print_seed(*seed_);
  _exit(0);  // exit() would flush the program's buffers a second time
}

Watchdog::~Watchdog() {
  // This process still has the pipe's other end, so a child that was killed causes no SIGPIPE.
  if (child_ > 0 && write(pipe_[1], "", 1) == 1) {
    while (waitpid(child_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
  for (const int end : pipe_) {
    if (end >= 0) close(end);
  }
  if (seed_) munmap(const_cast<std::uint64_t*>(seed_), sizeof *seed_);
}

}  // namespace distributed::simulation

#else

namespace distributed::simulation {

Watchdog::Watchdog(std::uint64_t /*first_seed*/) {}
Watchdog::~Watchdog() = default;

}  // namespace distributed::simulation

#endif
