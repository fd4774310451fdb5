#pragma once
// The model behind every MicroSim: a deterministic state machine with declared controls.
//
//   run(milliseconds) ─►┌───────┐──► state(), metrics()
//   controls().set  ───►│ Model │──► record(): what happened, and the messages
//   controls().press ──►└───────┘──► busy_for(): how long until it may be idle
//
// A model records what happened as plain values, which its narrator, view and story read. It never reads a
// clock or draws anything. The same seed and the same commands at the same times give the same states,
// however time is divided into steps, and a copy behaves just like the original.
//
//   class Countdown : public ModelOf<Countdown> {
//    public:
//     explicit Countdown(std::uint64_t seed) { declare(); }
//     Milliseconds busy_for() const override { return left_; }
//     ...
//    protected:
//     void declare() override { controls_.slider("from", "From", from_, {1, 10, 1}); }
//     void simulate(Milliseconds time) override { left_ -= time; }
//   };

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/model/command.hpp"
#include "stage/model/control.hpp"
#include "stage/model/metric.hpp"
#include "stage/model/record.hpp"
#include "stage/text/json.hpp"

namespace microsims {

/// A message type, as shown in the space-time diagram and its legend.
struct MessageKind {
  const char* id;  // "write"
  Text label;      // "Write"
  MarkKind color = MarkKind::act;
};

/// The faults that the user can inject into a message in flight.
enum class Fault { drop, delay, duplicate };

class Model {
 public:
  virtual ~Model() = default;
  Model& operator=(const Model&) = delete;  // the controls hold pointers into their own model

  /// The same as the concrete class's copy constructor: a deep copy, with controls of its own.
  virtual std::unique_ptr<Model> copy() const = 0;

  const Controls& controls() const {
    if (lacks_controls_) declare_again();
    return controls_;
  }
  const Record& record() const { return record_; }

  /// Simulated time since construction, not counting idle time that run() skipped.
  Milliseconds now() const { return now_; }

  /// Advances by up to `max_time` (>= 0), stopping early if the model goes idle. Returns the time
  /// elapsed.
  Milliseconds run(Milliseconds max_time);
  /// Like run(), but in seconds, rounded to the nearest millisecond.
  void advance(double seconds) { run(milliseconds_of(seconds)); }
  /// Advances by the full `time`, even if the model goes idle.
  void wait(Milliseconds time) { now_ += time - run(time); }

  /// A lower bound on how long the model stays active without further commands. 0 means it is idle.
  virtual Milliseconds busy_for() const = 0;
  /// Whether the model is active, so that advancing time can change its state.
  bool moving() const { return busy_for() > 0ms; }

  /// Whether a second of the run can take milliseconds to simulate. The timeline then keeps more
  /// checkpoints, so that a jump in a long run doesn't freeze the page.
  virtual bool is_slow_to_simulate() const { return false; }

  /// Writes the members of the object that microsim.state() returns for this sim.
  virtual void state(Json& json) const = 0;

  /// The sim's metrics, which are also used to compare runs.
  virtual std::vector<Metric> metrics() const { return {}; }

  /// If the user should get a chance to step in right now, returns an id for the situation, such as
  /// "written-not-copied". Otherwise empty. The first time an id occurs, playback pauses until the
  /// user acts (merely choosing an option doesn't count), and the status line says what to do. The pause
  /// isn't part of the run. The situation must last at least 20 ms.
  virtual std::string_view moment() const { return {}; }

  /// A time that explains how the run ended, such as that of a failure's cause. Playback returns there
  /// when it first reaches the end, and doesn't suggest playing on.
  virtual std::optional<Milliseconds> time_to_study() const { return std::nullopt; }

  /// The playback speed multiplier right now: up to 15 during a wait, and down to 0.2 while
  /// something important happens. This changes only how fast the run is shown, not its results.
  virtual double time_scale() const { return 1; }

  /// Whether the time that passes now is a run that the reader is watching or may act in, rather than
  /// the animation of their last move. A press on a disabled control finishes only an animation.
  virtual bool is_playing_run() const { return false; }

  // For sims that show messages: the senders and receivers, and the message types.

  /// The space-time diagram's lanes from the top: "Client", "Node 1", ... Empty if there are no
  /// messages.
  virtual std::vector<Lane> lanes() const { return {}; }
  virtual std::vector<MessageKind> message_kinds() const { return {}; }

  /// Describes a message: "m17, Append from Node 1 to Node 3".
  std::string description_of(const Message& message) const;
  /// Describes a message's contents, for description_of() to append. Empty if its type says enough.
  virtual std::string payload_text(const Message&) const { return {}; }
  /// A few words for a message's arrow in the space-time diagram: "Accept 2: tea". If empty, the arrow
  /// shows the message's type.
  virtual std::string arrow_label(const Message&) const { return {}; }

  /// Why this fault can't be injected into an in-flight message, or nullopt if it can.
  virtual std::optional<std::string> why_fault_not_allowed(const Message&, Fault) const {
    return "The messages of this sim cannot be disturbed.";
  }
  /// Injects the fault. Only called if why_fault_not_allowed() allows it.
  virtual void inject_fault(const Message&, Fault) {}

  /// Records a command that is about to take effect.
  void record_command(std::string_view id, const std::optional<Value>& value, std::string words);

 protected:
  Model() = default;
  /// The controls point into the original, so the copy declares its own when it is first asked for them.
  Model(const Model& other) : record_(other.record_), now_(other.now_), lacks_controls_(true) {}

  /// Declares the controls. Called once by the concrete class's constructor, and at most once for each copy.
  virtual void declare() = 0;

  /// Advances by `time`, where 0 < time <= busy_for(). now() still returns the start of the step. One
  /// large step must give exactly the same state as many small ones, so keep clocks in integers.
  virtual void simulate(Milliseconds time) = 0;

  /// Called after a setting with Effect::resets_scene or Effect::starts_over has changed, by any route: a
  /// widget, a script or a URL. Discard whatever depended on the old value.
  virtual void reset_scene() {}

  /// Only for declare(). Anywhere else, use controls().
  Controls controls_{[this] { reset_scene(); }};
  Record record_;

 private:
  void declare_again() const;

  Milliseconds now_ = 0ms;
  mutable bool lacks_controls_ = false;
};

/// Implements copy() for a concrete model M, which derives from ModelOf<M> (the CRTP idiom). `Base`
/// is Model, or a subclass of it that several models share.
template <typename M, typename Base = Model>
class ModelOf : public Base {
 public:
  using Base::Base;

  std::unique_ptr<Model> copy() const final {
    return std::make_unique<M>(static_cast<const M&>(*this));
  }
};

}  // namespace microsims
