#pragma once
// Comments as they are drawn: on the phone, and on the shelf of each machine.
//
//   ╭─ You ──╮
//   │  =^.^= │      Replica 2
//   │ [A] Aww│      [A] [B] ┆    ┆      an empty place: the leader has it, this machine does not
//   │ [Cute!]│
//   ╰─ Saved ╯

#include "replication_lag/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_phone(const Canvas& canvas, const Box& box, const ReplicationLag& model);

/// All comments of a machine. The shelves of all machines have one scale, on which the longest fits.
void draw_shelf(const Canvas& canvas, const Box& box, const ReplicationLag& model, NodeId node);

}  // namespace microsims
