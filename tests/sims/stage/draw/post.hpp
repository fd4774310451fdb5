#pragma once
// A sim for tests of what is drawn: three lanes, and letters that take a second.

#include <memory>
#include <string>
#include <vector>

#include "stage/draw/view.hpp"
#include "stage/session/session.hpp"
#include "test_narrator.hpp"

namespace microsims {

class Post : public ModelOf<Post> {
 public:
  /// With this seed a millisecond of the post takes 50 ms of the run.
  static constexpr std::uint32_t slow = 50;

  explicit Post(std::uint64_t seed) {
    if (seed == slow) record_.add_clock_segment({.rate = 0.02});
    declare();
  }
  Milliseconds busy_for() const override { return std::max<Milliseconds>(0ms, end_ - now()); }
  void state(Json& json) const override { json.member("sent", sent_); }
  std::string describe() const { return "Letters."; }
  StatusLine status_line() const {
    return {.news = sent_ > 0 ? "The leader has mail." : "",
            .words = "Send a letter.",
            .control = "send"};
  }
  std::string_view moment() const override {
    return sent_ == 1 && now() == 500ms ? "half-way" : "";
  }
  std::vector<Lane> lanes() const override {
    std::vector<Lane> names{{"Client"}, {"Node 1"}, {"Node 2"}};
    names.resize(static_cast<std::size_t>(lanes_), {"Node"});
    return names;
  }
  std::vector<MessageKind> message_kinds() const override {
    return {{"letter", "Letter", MarkKind::write}, {"answer", "Answer", MarkKind::settled}};
  }
  std::optional<std::string> why_fault_not_allowed(const Message&, Fault what) const override {
    if (what == Fault::delay) return "A letter cannot be late.";
    return std::nullopt;
  }
  void inject_fault(const Message& message, Fault) override {
    record_.end(message.number, Delivery::dropped, now());
  }

 protected:
  void declare() override {
    controls_.slider("lanes", "Lanes", lanes_, {3, 2000, 1});
    controls_.button("send", "Send", [this] { send(); }).shown(Shown::main);
    controls_.button("send-far", "Send Far", [this] {
      record_.send({.from = lanes_ - 2, .to = lanes_ - 1, .sent = now(), .due = now() + 1s});
      end_ = now() + 40s;
    });
    controls_.toggle("express", "Express", express_).in_experiment("How much?");
  }
  void simulate(Milliseconds time) override {
    for (const Message& message : std::vector<Message>(record_.messages())) {
      if (!message.is_in_flight() || message.due > now() + time) continue;
      record_.end(message.number, Delivery::arrived, message.due);
      record_.mark(ceil_milliseconds(message.due), MarkKind::write, "stored", "Node 1 stored it",
                   message.to);
    }
  }

 private:
  void send() {
    record_.send({.from = 0, .to = 1, .sent = now(), .due = now() + 1s});
    end_ = now() + 1s;
    ++sent_;
  }

  int lanes_ = 3, sent_ = 0;
  bool express_ = false;
  Milliseconds end_ = 0ms;
};

/// A stamp that sends, and a large desk.
struct PostView : ViewOf<Post> {
  void draw(Canvas& canvas, const Box&, const Post&) override {
    constexpr Box stamp{20, 20, 40, 40}, desk{100, 0, 200, 200};
    if (canvas.is_hovered(stamp)) canvas.tooltip("A stamp");
    if (canvas.is_hovered(desk)) canvas.tooltip("The desk");
    if (canvas.touch("send", stamp).clicked) canvas.press("send");
    canvas.set_control_bounds("send", stamp);
  }
};

inline void explain_price(Canvas& canvas, const Box&, const Model&) {
  canvas.answer() = {{"It depends.", ""}, {{{"Letter"}, {"2", Tone::bad}}}};
}

inline constexpr Question post_questions[] = {{"price", "How much?", explain_price, 100}};
inline const Sim post = sim_of<Post, PostView>({.id = "post",
                                                .title = "Post",
                                                .narrator = play::narrator_of<Post>,
                                                .questions = post_questions});

}  // namespace microsims
