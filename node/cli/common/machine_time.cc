#include "node/cli/common/machine_time.h"

#include "node/os/clock.h"
#include "node/os/time_zone.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {

slack::ReaderClock machine_clock() {
  const crdt::WallTime now = read_clock().wall;
  const auto is_utc_after = [&](int days) {
    return machine_utc_offset(now + std::chrono::days(days)).count() == 0;
  };
  // London keeps UTC for five months.
  if (is_utc_after(0) && is_utc_after(183)) return {now};
  return {now, machine_utc_offset, ""};
}

std::string shown_instant(std::string_view instant) {
  const auto time = slack::parse_rfc3339(instant);
  return time ? slack::shown_time(*time, machine_clock()) : slack::escape_control(instant);
}

std::string time_at(const nlohmann::json& object, std::string_view key) {
  return shown_instant(slack::string_at(object, key));
}

std::string shown_sentence(std::string_view text) {
  return slack::escape_control(slack::with_reader_times(text, machine_clock()));
}

crdt::Result<std::string> typed_instant(std::string_view typed, slack::Tense tense) {
  const slack::ReaderClock reader = machine_clock();
  if (const auto shown = slack::parse_shown_time(typed)) {
    const auto time = slack::instant_of(*shown, reader, utc_offset_of, tense);
    if (!time) return crdt::Error(slack::quote_typed(typed) + ": " + time.error().message);
    return slack::timestamp_text(*time);
  }
  const std::string_view text = slack::trim_typed(typed);
  const auto local = slack::parse_rfc3339(text) ? std::nullopt : slack::parse_local_time(text);
  if (!local) return std::string(typed);
  return slack::timestamp_text(
      slack::instant_of(crdt::WallTime(local->time_since_epoch()), reader.offset));
}

}  // namespace node::cli
