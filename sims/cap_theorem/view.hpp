#pragma once
// The scene: two sites, each with an ATM above its replicas, and the link and the meters between them.

#include "cap_theorem/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::cap_scene {

class BankView : public ViewOf<CapTheorem> {
  void draw(Canvas& canvas, const Box& area, const CapTheorem& model) override;
};

}  // namespace microsims::cap_scene
