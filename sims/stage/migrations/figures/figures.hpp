#pragma once
// The migrations of the five specified sims, which have a file each. table.cpp says when they apply.

#include "stage/migrations/stored_link.hpp"

namespace microsims::migration {

void migrate_ring(StoredLink& link);
void migrate_ring_goals(StoredLink& link);
void migrate_ring_tasks(StoredLink& link);

void migrate_gossip(StoredLink& link);
void migrate_gossip_goals(StoredLink& link);
void migrate_gossip_tasks(StoredLink& link);

void migrate_quorum(StoredLink& link);
void migrate_quorum_goals(StoredLink& link);
void migrate_quorum_tasks(StoredLink& link);

void migrate_topology(StoredLink& link);
void migrate_topology_goals(StoredLink& link);
void migrate_topology_tasks(StoredLink& link);

void migrate_split_brain(StoredLink& link);
void migrate_split_brain_goals(StoredLink& link);
void migrate_split_brain_tasks(StoredLink& link);

}  // namespace microsims::migration
