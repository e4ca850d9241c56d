#include "slack/features/api/transaction.h"

#include "crdt/types/idempotency.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/concurrency.h"
#include "slack/domain/incident/change/corrections.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/links/original.h"
#include "slack/domain/incident/render/change_reply.h"
#include "slack/features/api/render.h"
#include "slack/runtime/feature/request_origin.h"

namespace slack::api {

// Slack's requests have whole seconds. A finer time would make a command of the same second lose.
ApiTransaction::ApiTransaction(const ApiRequest& call)
    : call_(call),
      time_(std::chrono::floor<std::chrono::seconds>(call.context.slack_time())),
      request_(call.request.idempotency_key.empty() ? call.context.unique_id()
                                                    : keyed_request_id(call.request)) {}

std::optional<RouteResponse> ApiTransaction::find_earlier(const LoadedIncident& incident) {
  const std::size_t key_bytes = call_.request.idempotency_key.size();
  if (key_bytes == 0) return std::nullopt;
  if (key_bytes > kIdempotencyKeyBytesMax) {
    return error_response(400, "an Idempotency-Key has at most 255 bytes");
  }
  // The marker expires sooner than the activity, but can arrive before it.
  replayed_ = crdt::is_handled(incident.document, request_);
  if (replayed_) return std::nullopt;
  const auto history = history_for(call_, incident, time_ - kIdempotencyWindow);
  if (!history) return history.error();
  bool reused = false;
  for (const Activity& activity : *history) {
    replayed_ = replayed_ || activity.request == request_;
    reused = reused || activity.request.high == request_.high;
  }
  if (replayed_ || !reused) return std::nullopt;
  return error_response(422, "this Idempotency-Key was used for a different request");
}

std::optional<RouteResponse> ApiTransaction::run(const LoadedIncident& incident, const Write& write,
                                                 OffsetAt sender_offset) {
  id_ = incident.id;
  if (auto refusal = find_earlier(incident)) return refusal;
  changed_ = replayed_;
  if (replayed_) return std::nullopt;

  FeatureContext& context = call_.context;
  const Caller& caller = call_.request.caller;
  Settings settings = call_.settings;
  if (caller.role == Role::kOperator) settings.declare = settings.resolve = Permission();
  Situation situation = situation_of(context, id_, settings);
  situation.user_name = caller.name;
  if (caller.guest) situation.is_member = [](const std::string&) { return false; };
  situation.history = [&](crdt::WallTime since) {
    return load_history(context, id_, incident.document, since);
  };
  situation.is_confirmed = is_confirmed_;
  situation.still_ringing = [&](const std::string& person, const PageTest& is_answered) {
    return alerts::still_ringing_line(context, call_.pages, person, is_answered);
  };
  situation.sender_offset = std::move(sender_offset);
  situation.find_original = [&](const std::string& name) {
    return find_original(
        context, name, id_, {incident.summary.installation},
        [&](const ChannelId& id) { return bool(open_incident(call_, id.name())); });
  };
  // The request comes after all that this peer holds, even if another peer's clock is ahead.
  const crdt::WallTime latest = time_of(crdt::last_handled(incident.document));
  if (latest < time_ + 2 * kSignatureAgeMax) time_ = std::max(time_, latest);
  const std::string actor = caller.actor();
  auto edit = context.edit(id_.incident_key(), {request_, actor, time_});
  if (!edit) return error_response(503, edit.error().message);
  Draft draft(*edit, situation);
  if (auto response = write(draft)) return response;
  check_key_times(draft);
  follow_playbooks(draft);
  remind_of_own_page(draft);
  // Otherwise the change would suggest that the user is in the channel.
  if ((draft.changed() || !edit->empty()) && !caller.user.empty() &&
      incident.document.winner(visitor_path(actor)) == nullptr &&
      !members_of(incident.document, incident.notices).contains(actor)) {
    edit->write(visitor_path(actor), "");
  }
  return check_and_commit(draft);
}

std::optional<RouteResponse> ApiTransaction::check_and_commit(Draft& draft) {
  Renderer render(call_.context, call_.settings);
  if (draft.refusal()) {
    record_for_other_peers(draft);
    const Question& question = *draft.refusal();
    nlohmann::json body{{"error", render.reply(question.message)}};
    if (!question.offers.empty()) body["buttons"] = buttons_json(question.offers);
    return json_response(body, 422);
  }
  for (const Remark& remark : draft.remarks()) {
    const Task* task = draft.task(remark.field.task);
    const std::string label = task == nullptr ? "" : task->label();
    remarks_.push_back(remark_sentence(remark, label, draft.settings(), draft.actor()));
    offers_.insert(offers_.end(), remark.offers.begin(), remark.offers.end());
    if (remark.kind == Remark::Kind::kStale)
      return error_response(409, render.reply(remarks_.back()));
  }
  ReplyBuilder out;
  write_result(out, draft);
  reply_ = out.finish();
  changed_ = draft.changed();
  record_for_other_peers(draft);
  if (!changed_ || commit_changes(call_.context, draft)) return std::nullopt;
  return error_response(503, "this peer could not store the change; try another peer");
}

RouteResponse ApiTransaction::result(int status, std::string_view task) const {
  const auto incident = load_incident(call_, id_);
  if (!incident) return incident.error();
  Renderer render(call_.context, call_.settings);
  const auto found = task.empty() ? std::nullopt : find_task(incident->document, task);
  nlohmann::json remarks = nlohmann::json::array();
  for (const std::string& remark : remarks_) remarks.push_back(render.reply(remark));
  nlohmann::json body{{"incident", render.incident(*incident)},
                      {"task", found ? render.task(incident->document, *found) : nlohmann::json()},
                      {"changed", changed_},
                      {"remarks", std::move(remarks)}};
  if (!offers_.empty()) body["buttons"] = buttons_json(offers_);
  return finish(json_response(body, status));
}

RouteResponse ApiTransaction::finish(RouteResponse response) const {
  if (replayed_) response.headers.emplace_back("Idempotent-Replayed", "true");
  return response;
}

}  // namespace slack::api
