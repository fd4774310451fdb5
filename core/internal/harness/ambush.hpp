#pragma once
// The choices of one ambush: what it waits for, and what it does then. ambushes.hpp carries it out.

#include <cstdint>
#include <optional>

#include "observer.hpp"
#include "plan.hpp"

namespace distributed::simulation {

struct Ambush {
  enum class Blow : std::uint8_t {
    none,  ///< it only releases held messages, and lets the next operations follow at once
    isolate,
    mute,    ///< cuts the links from the victim to the servers
    deafen,  ///< cuts the links from the servers to the victim
    sever,   ///< cuts the link from the victim to one server
    crash,
    crash_in_sync,  ///< of whichever node syncs soon
    reboot,         ///< a crash and a restart at once
    reboot_all,     ///< the same for every server
    pause
  };
  /// Where the clients are while a server is isolated.
  enum class Clients : std::uint8_t { reach_all, with_majority, with_victim, anywhere };
  /// The bits of Step::trim. Each leaves out a part of the ambush.
  enum Trim : std::uint8_t {
    no_holding = 1,
    no_bystander = 2,
    no_drops = 4,
    no_companions = 8,
    no_lag = 16,
    no_favorite = 32,
    last_trim = no_favorite
  };

  unsigned cues = Act::any;
  bool watches_clients = false;
  std::uint32_t acts_to_skip = 0;
  bool aims_at_receiver = false;  ///< of one of the messages, in place of their sender

  bool drops_some = false;          ///< of the messages that the act has sent
  bool waits_for_delivery = false;  ///< of the others, before it strikes
  std::uint32_t acts_to_wait = 0;   ///< how many more messages the victim may react to
  std::optional<Fault> holds_by;    ///< a delay or a duplicate, for messages from and to the victim

  Blow blow = Blow::none;
  Fault crash = Fault::crash;   ///< or a power loss
  bool has_companions = false;  ///< on the victim's side, which stays a minority
  Clients clients = Clients::reach_all;
  bool reboots_bystanders = false;  ///< some or all of the other servers
  /// How long after the strike the other servers pause, so that an earlier victim is the first to time
  /// out. By chance alone, the same server would seldom lead again.
  std::optional<Time> favors_after;
  bool repairs_earlier = true;  ///< whether the earlier victims come back as it strikes
  Time duration = 0;            ///< after which they all come back anyway
  bool blocks_next = false;     ///< whether the next ambush has to wait for that
  std::uint64_t seed = 0;       ///< for the choices that depend on the cluster's state
};

/// The styles in which one server after another fails just as it takes charge: by being cut off with
/// a minority, or by losing power while others reboot.
inline constexpr std::size_t succession_by_cuts = 0;
inline constexpr std::size_t succession_by_crashes = 1;

/// It uses only the faults that the test enables.
Ambush draw_ambush(const ProtocolTest& test, const Step& step);

}  // namespace distributed::simulation
