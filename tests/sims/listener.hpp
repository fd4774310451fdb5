#pragma once
// A person at the page who does not see the picture: hears a live region that asks the Announcer.
//
//   Listener listener{session};
//   play::press(session, "simulate-write");
//   listener.wait(10);                       // seconds at the wall
//   listener.heard;                          // {"The write is on its way: ...", ...}

#include <string>
#include <vector>

#include "stage/narration/announcer.hpp"

namespace play {

class Listener {
 public:
  explicit Listener(microsims::Session& session) : session_(&session), announcer_(session) {}

  /// The page looks four times a second, and speaks half a second after the last occasion.
  void wait(double seconds) {
    for (double passed = 0; passed < seconds; passed += 0.25) {
      const std::uint32_t now = announcer_.trigger_count();
      if (now != occasions_) {
        occasions_ = now;
        calm_ = 0;
      } else if (++calm_ == 2) {
        const std::string words = announcer_.speak();
        if (!words.empty()) heard.push_back(words);
        const std::string offer = announcer_.speak_offer();
        if (!offer.empty()) offers.push_back(offer);
      }
      session_->tick(0.25);
    }
  }

  std::vector<std::string> heard;
  std::vector<std::string> offers;  // questions, invitations and news of goals

 private:
  microsims::Session* session_;
  microsims::Announcer announcer_;
  std::uint32_t occasions_ = 0;
  int calm_ = 2;  // quarters of a second
};

}  // namespace play
