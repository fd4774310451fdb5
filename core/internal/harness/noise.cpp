#include "noise.hpp"

#include "../../random/distributions.hpp"
#include "../lists.hpp"

namespace distributed::simulation {

void Noise::start(const Step& step) {
  rng_ = Generator{step.seed};
  faults_.clear();
  for (const Fault fault : {Fault::loss, Fault::delay, Fault::duplicate}) {
    if (bernoulli(rng_, 0.7) && is_enabled(fault, test_)) faults_.push_back(fault);
  }
  share_ = random_item<double>(rng_, {0.15, 0.3, 0.5, 0.7});
  share_of_reboots_ = random_item<double>(rng_, {0, 0, 0.03, 0.1});
  if (!is_enabled(Fault::crash, test_)) share_of_reboots_ = 0;
  longest_delay_ = random_item<Time>(rng_, {Time{1}, Time{4}, Time{16}}) * test_.options.pace;
  messages_left_ = faults_.empty() ? 0 : (1 + uniform_below(rng_, 250)) >> step.trim;
}

void Noise::follow(const std::vector<Envelope>& sent) {
  for (const Envelope& message : sent) {
    if (!is_on()) return;
    --messages_left_;
    if (bernoulli(rng_, share_of_reboots_)) injector_.reboot(message.to, Fault::crash, rng_);
    if (!bernoulli(rng_, share_)) continue;
    const Fault fault = random_item(rng_, faults_);
    // Half of the copies follow at once, while their receiver still counts replies.
    const bool is_prompt = fault == Fault::duplicate && bernoulli(rng_, 0.5);
    injector_.disturb(message, fault, is_prompt ? 0 : 1 + random_time(rng_, longest_delay_));
  }
}

}  // namespace distributed::simulation
