#pragma once
// Rejects the settings and schedules that a run can't play. Each function throws
// std::invalid_argument.

#include "workload/schedule.hpp"

namespace distributed::workload {

/// No time in a schedule is longer than this year, so their sums can't overflow.
constexpr Time longest_time = simulation::seconds(365 * 86400);

void check_within(const char* name, std::int64_t value, std::int64_t low, std::int64_t high);

/// The settings that apply with any schedule.
void check_settings(const Settings& settings);

/// Those, and the settings from which a schedule is planned.
void check_plan(const Settings& settings);

void check_schedule(const Schedule& schedule);
void check_fault(const Fault& fault);

}  // namespace distributed::workload
