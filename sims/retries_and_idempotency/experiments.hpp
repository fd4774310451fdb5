#pragma once
// The experiment: how often each design charges the wrong amount under random faults.

#include <array>

#include "internal/retries/error_rates.hpp"
#include "retries_and_idempotency/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::retries_sim {

constexpr int experiment_payments = 1000;

/// The errors without retries, and then with retries for each kind of Dedupe.
std::array<retries::Errors, 4> errors_by_design(int loss_percent, int crash_percent);

void draw_error_rates(const Canvas& canvas, const Box& box, const Retries& model);

}  // namespace microsims::retries_sim
