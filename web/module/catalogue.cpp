// Prints all sims with their controls as JSON, for the static pages.

#include <cstdio>

#include "stage/model/controls_json.hpp"
#include "stage/model/session.hpp"

int main() {
  using namespace microsims;
  Json json;
  json.array([&] {
    for (const Sim* sim : all_sims()) {
      const Session session{*sim, 1};
      json.object([&] {
        json.member("id", sim->id);
        json.member("title", sim->title.view());
        json.key("controls");
        write_controls(json, session.controls());
      });
    }
  });
  std::puts(json.text().c_str());
}
