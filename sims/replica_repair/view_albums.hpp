#pragma once
// Your phone, three nodes with a copy of the album each, their neighbours, and the time that has passed.
//
//   ╭You──╮      (4) (5) (6)      [Day 12]
//   │photo│   (1)    (2)    (3)
//   ╰─────╯  ▦▦▦▦   ▦▦▦▦   ▦▦▦▦       A comparison frames the halves, and their halves, that differ.

#include "replica_repair/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class AlbumsView : public ViewOf<ReplicaRepair> {
  void draw(Canvas& canvas, const Box& area, const ReplicaRepair& model) override;
};

}  // namespace microsims
