#pragma once
// The scene: what the machines can do together, the people who write and read, and the machines.
//
//   4 machines do the work of 2.5    [####][###][##  ][    ]
//      ╭Writers╮          ╭Readers╮
//          |            /     |     \      ways as wide as what flows
//         ( )=========(#)====(#)====(#)    the log joins them: the orange level is the same in each

#include "read_replica_load/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_site(const Canvas& canvas, const Box& area, const ReadReplicaLoad& model);

}  // namespace microsims
