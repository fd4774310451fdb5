#include "stage/scene/outages.hpp"

#include <algorithm>

namespace microsims {
namespace {

char ascii_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool continues_word(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z');
}

// "First leader is up" mentions "Leader", but "Node 10 is up" doesn't mention "Node 1".
bool label_mentions(std::string_view label, std::string_view name) {
  for (std::size_t start = 0; start + name.size() <= label.size(); ++start) {
    const std::size_t end = start + name.size();
    if (start > 0 && continues_word(ascii_lower(label[start - 1]))) continue;
    if (end < label.size() && continues_word(label[end])) continue;
    if (std::equal(name.begin(), name.end(), label.substr(start).begin(),
                   [](char a, char b) { return ascii_lower(a) == ascii_lower(b); }))
      return true;
  }
  return false;
}

const Control* crash_toggle_for(const Session& session, std::string_view name) {
  for (const Control* control : session.controls()) {
    if (control->flag && stops_or_starts(*control, name)) return control;
  }
  return nullptr;
}

}  // namespace

bool stops_or_starts(const Control& control, std::string_view name) {
  if (control.mark != MarkKind::cut && control.mark != MarkKind::heal) return false;
  const std::string_view id = control.id;
  const bool is_link = id.find("cut") != id.npos || id.find("link") != id.npos;
  return !is_link && label_mentions(control.label, name);
}

std::vector<LaneOutage> outages_of(const Session& session, int lane, std::string_view name) {
  const Control* toggle = crash_toggle_for(session, name);
  std::vector<LaneOutage> outages;
  const auto is_open = [&] { return !outages.empty() && !outages.back().to; };
  // A button such as "Crash leader" doesn't name its node, so it explains only those outages that
  // the toggle confirms.
  const Mark* crash_button = nullptr;
  const auto blame_button = [&] {
    if (crash_button) outages.push_back({crash_button->at, {}});
    crash_button = nullptr;
  };
  const auto is_own = [&](const Mark& mark) {
    if (!mark.command) return mark.lane == lane && mark.id.starts_with("powered-");
    const Control* control = toggle ? session.find(mark.id) : nullptr;
    return control && stops_or_starts(*control, name);
  };
  for (const Mark& mark : session.model().record().marks()) {
    if (mark.kind != MarkKind::cut && mark.kind != MarkKind::heal) continue;
    if (!is_own(mark)) {
      if (mark.command && !mark.value && mark.kind == MarkKind::cut) crash_button = &mark;
    } else if (mark.kind == MarkKind::cut) {
      if (is_open()) outages.pop_back();  // it ended at an unknown time
      outages.push_back({mark.at, {}});
    } else {
      if (!is_open()) blame_button();
      if (is_open()) outages.back().to = mark.at;
    }
  }
  if (!toggle) return outages;
  const bool is_down = toggle->current_mark_kind() == MarkKind::heal;
  if (is_down && !is_open()) blame_button();
  if (!is_down && is_open()) outages.pop_back();
  return outages;
}

}  // namespace microsims
