#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::sharding_scene {

enum class Layout {
  single,     ///< the selected strategy, and how it picks a shard
  compared,   ///< both strategies, side by side
  design,     ///< the selected strategy, under the choices that make it up
  countries,  ///< geographic shards, as stacks of countries
};

enum class Part {
  empty_slot,  ///< for the next shard
  boundary,    ///< to split a range with
  keys,        ///< to choose the shard key from, after the first insert
  handles,     ///< a boundary or the countries, to drag onto the selected strategy's shards
  tooltips     ///< for rows and shards
};

}  // namespace microsims::sharding_scene
