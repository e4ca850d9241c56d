#include "slack/features/paging/front/swap_api.h"

#include <nlohmann/json.hpp>

#include <ranges>
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/features/paging/front/schedule_api.h"

namespace slack::paging {
namespace {

constexpr int kSwapDutiesListedMax = 10;

RouteResponse swap_needs_person() {
  return error_response(
      403, "only people ask for cover and give it, so sign in; a token can add an override");
}

RouteResponse answer_swap(const OnCallRequest& call, bool withdraws) {
  const auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  Swaps swaps(call.context, call.setup, schedule_name_in(call), *schedule);
  const Swap* swap = swaps.find(std::string(call.request.parts.at(1)));
  if (swap == nullptr)
    return error_response(404, "there is no such request for cover; it may have been withdrawn");
  const Caller& caller = call.caller;
  if (withdraws && caller.user != swap->person && caller.role != Role::kOperator)
    return error_response(403, "only the person who has asked can withdraw it");
  if (!withdraws && caller.user.empty()) return swap_needs_person();
  const auto done = withdraws ? swaps.withdraw(*swap) : swaps.accept(*swap, caller.user);
  return done ? json_response({{"id", swap->id}}) : error_response(422, done.error().message);
}

}  // namespace

nlohmann::json swaps_json(const Swaps& swaps) {
  nlohmann::json out = nlohmann::json::array();
  for (const Swap& swap : swaps.all()) {
    nlohmann::json duties = nlohmann::json::array();
    for (const Duty& duty : swaps.duties_in(swap) | std::views::take(kSwapDutiesListedMax)) {
      duties.push_back({{"kind", name_of(duty.kind)},
                        {"start", timestamp_text(duty.start)},
                        {"end", timestamp_text(duty.end)}});
    }
    out.push_back(
        {{"id", swap.id},
         {"duties", std::move(duties)},
         {"person", swap.person},
         {"start", timestamp_text(swap.start)},
         {"end", timestamp_text(swap.end)},
         {"away", swap.is_absence},
         {"taken_by", text_or_null(swap.is_open() ? "" : swap.acceptances.front().person)}});
  }
  return out;
}

RouteResponse post_swap(const OnCallRequest& call) {
  const auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  const std::string& user = call.caller.user;
  if (user.empty()) return swap_needs_person();
  const auto body = parse_json(call.request.body);
  if (!body || !body->is_object()) return error_response(400, "the body must be a JSON object");
  std::optional<crdt::Error> error;
  const ValueReader in(*body, error, "");
  in.expect_keys({"end", "start"});
  const std::string_view key = call.request.idempotency_key;
  const Swap swap{
      .person = user,
      .start = in["start"].present() ? read_instant(in["start"]) : crdt::WallTime(),
      .end = read_instant(in["end"]),
      .id = to_string(key.empty() ? call.context.unique_id()
                                  : crdt::request_id_of({user, key, call.request.body}))};
  if (error) return error_response(400, error->message);
  const auto asked = Swaps(call.context, call.setup, schedule_name_in(call), *schedule).ask(swap);
  return asked ? json_response({{"id", swap.id}}, 201) : error_response(422, asked.error().message);
}

RouteResponse accept_swap(const OnCallRequest& call) {
  return answer_swap(call, /*withdraws=*/false);
}

RouteResponse withdraw_swap(const OnCallRequest& call) {
  return answer_swap(call, /*withdraws=*/true);
}

}  // namespace slack::paging
