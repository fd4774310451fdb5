#pragma once
// The scene has the lock service, the workers and storage in three columns, or in three rows on a
// phone.

#include "coordination_service/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class CoordinationServiceView : public ViewOf<CoordinationService> {
  void draw(Canvas& canvas, const Box& area, const CoordinationService& model) override;
};

/// The servers, the current lease, and the tokens granted so far.
/// The story leaves out tokens until it turns fencing on.
bool shows_tokens(const Canvas& canvas, const CoordinationService& model);
/// Who made a write or got a grant, and with which token.
std::string worker_label(const Canvas& canvas, const CoordinationService& model, NodeId worker,
                         std::uint64_t token, bool is_narrow);

void draw_lock_service(Canvas& canvas, const Box& box, const CoordinationService& model);
/// The invoice, its latest writes, and what became of the last one.
void draw_invoice_storage(const Canvas& canvas, const Box& box, const CoordinationService& model);

void draw_lease_experiment(const Canvas& canvas, const Box& box, const CoordinationService& model);
void draw_herd_experiment(const Canvas& canvas, const Box& box, const CoordinationService& model);
void draw_servers_experiment(const Canvas& canvas, const Box& box,
                             const CoordinationService& model);

}  // namespace microsims
