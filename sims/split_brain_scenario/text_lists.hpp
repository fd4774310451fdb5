#pragma once
// The tables of ids and texts that several parts share.

#include "split_brain_scenario/texts.hpp"
#include "stage/model/model.hpp"

namespace microsims::split_brain_scenario_texts {

constexpr Named promotions[] = {{"timeout", promotion_timeout},
                                {"majority", promotion_majority},
                                {"bully", promotion_bully},
                                {"fencing", promotion_fencing}};
constexpr Named sizes[] = {{"3", size_3}, {"5", size_5}};
constexpr Text people[] = {ann, ben};
constexpr Text retries[] = {retry_a, retry_b};
constexpr MessageKind messages[] = {{"write", message_write, MarkKind::write},
                                    {"done", message_done, MarkKind::settled},
                                    {"refused", message_refused, MarkKind::lost},
                                    {"append", message_append, MarkKind::act},
                                    {"append-ack", message_append_ack, MarkKind::act},
                                    {"request-vote", message_request_vote, MarkKind::elected},
                                    {"vote", message_vote, MarkKind::elected},
                                    {"election", message_election, MarkKind::elected},
                                    {"answer", message_answer, MarkKind::elected},
                                    {"sync", message_sync, MarkKind::conflict}};
constexpr Named writes[] = {{"A", write_a}, {"B", write_b}};
constexpr const char* send_ids[] = {"write-a", "write-b"};
constexpr const char* keep_ids[] = {"resolve-a", "resolve-b"};
constexpr const char* ask_ids[] = {"ask-1", "ask-2"};
constexpr Named roles[] = {{"leader", role_leader}, {"replica", role_replica}, {"down", role_down}};
constexpr Text fates[] = {fate_unsent, fate_under_way, fate_confirmed, fate_refused,
                          fate_unanswered};

}  // namespace microsims::split_brain_scenario_texts
