#pragma once
// Strings from texts.json that the code looks up by index.

#include "replication_lag/texts.hpp"

namespace microsims::replication_lag_texts {

constexpr Text remedy_heads[] = {remedy_head_miss_own, remedy_head_go_back, remedy_head_at_leader,
                                 remedy_head_wait_ms};
// In the order of Remedy.
constexpr Text remedy_names[] = {remedy_none, remedy_leader, remedy_after_write, remedy_wait,
                                 remedy_one};
constexpr Text your_comments[] = {comment_cute, comment_wow, comment_nice, comment_haha};
constexpr Text their_comments[] = {comment_fluffy, comment_love, comment_aww, comment_meow,
                                   comment_mine};
constexpr Text mode_captions[] = {confirms_at_once, waits_for_some, waits_for_all};
constexpr Text mode_descriptions[] = {told_asynchronous, told_semi_synchronous, told_synchronous};

}  // namespace microsims::replication_lag_texts
