#pragma once
// The bank: two cash machines, the nodes of their sites with the balance that each holds, and one cable.
//
//   ╭Machine A╮ ─ (1) $400 ╲              ╱ (4) $500 ─ ╭Machine B╮
//   │  $400   │ ─ (2) $400  ════╸  ╺════    (5) $500 ─ │  Error  │
//   ╰─────────╯ ─ (3) $400 ╱                           ╰─────────╯

#include "cap_theorem/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class BankView : public ViewOf<CapTheorem> {
  void draw(Canvas& canvas, const Box& area, const CapTheorem& model) override;
};

}  // namespace microsims
