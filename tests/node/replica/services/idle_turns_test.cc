// Compares the count of a layer's idle turns with a visit of every turn.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <random>

#include "node/os/time_zone.h"
#include "slack/domain/oncall/entries/shifts.h"

namespace slack::oncall {
namespace {

// Its restriction often lies in the hour that is skipped in spring.
Layer draw_layer_with_idle_turns(std::mt19937& rng) {
  using namespace std::chrono;
  Layer layer{.start = local_days(2010y / 1 / 31) + 30min * (rng() % 400), .skip_idle_turns = true};
  layer.period.hours = std::array{0h, 1h, 1h, 5h, 24h, 36h}.at(rng() % 6);
  if (layer.period.hours == 0h) layer.period.months = months(1);
  if (layer.period.hours == 0h || rng() % 3 == 0) layer.lasts = 30min * (1 + rng() % 90);
  const seconds from = 30min * (rng() % 7);
  layer.restrictions = {{rng() % 128 | 1U, from, from + 30min * (rng() % 5)}};
  for (int i = 0; i < 397; ++i) layer.participants.push_back({std::to_string(i)});
  return layer;
}

TEST(IdleTurns, EachTurnWithADutyGoesToTheNextPersonHoweverOldTheLayerIs) {
  for (unsigned seed = 0; seed < 24; ++seed) {
    std::mt19937 rng(seed);
    Schedule schedule{
        std::array{"Europe/Berlin", "Australia/Lord_Howe", "Pacific/Apia"}.at(seed % 3),
        {draw_layer_with_idle_turns(rng)}};
    Schedule plain = schedule;
    plain.layers[0].skip_idle_turns = false;
    const crdt::WallTime end(std::chrono::years(42) + std::chrono::weeks(1));
    // Without skipping, a change of the person marks each turn that has a duty.
    const auto duties = shifts_by_person(shifts_between(plain, node::utc_offset_of, {}, end));
    std::size_t turns = 0;
    for (std::size_t i = 1; i < duties.size(); ++i) {
      if (duties[i].people != duties[i - 1].people) ++turns;
      if (i + 5 < duties.size()) continue;
      EXPECT_EQ(shift_at(schedule, node::utc_offset_of, duties[i].start).people,
                People{std::to_string(turns % 397)})
          << "seed " << seed;
    }
  }
}

}  // namespace
}  // namespace slack::oncall
