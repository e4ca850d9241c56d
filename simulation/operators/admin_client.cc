#include "simulation/operators/admin_client.h"

#include "node/core/reply_header.h"

#include <memory>
#include <utility>

namespace simulation {
namespace {

constexpr Duration kAnswerWithin = 5s;

}  // namespace

void AdminClient::ask(NodeIndex peer, const Question& question, OnResponse then) {
  node::HttpRequest request;
  request.listener = node::Listener::kAdmin;
  request.method = question.method;
  request.target = question.target;
  if (question.cookie.empty()) request.authorization = "Bearer " + question.token;
  request.cookie = question.cookie;
  request.csrf = true;
  request.idempotency_key = question.idempotency_key;
  request.uuid = {0, ++requests_sent_};
  const nlohmann::json& body = question.body;
  if (!body.is_null()) request.body = body.is_string() ? body.get<std::string>() : body.dump();
  const auto over = std::make_shared<bool>(false);
  const auto once = [over, then = std::move(then)](const Response& answer) {
    if (!std::exchange(*over, true)) then(answer);
  };
  scheduler_.after(kAnswerWithin, [once] { once({}); });
  audit_ledger_.sent(request, peer, cluster_.machine(peer).store_generation());
  const node::Uuid uuid = request.uuid;
  cluster_.machine(peer).process().request(
      std::move(request), [this, uuid, once](const auto& reply) {
        if (!reply) return once({});
        Response answer{reply->status, nlohmann::json::parse(reply->body, nullptr, false)};
        audit_ledger_.answered(uuid, answer.status, answer.body);
        answer.location = node::reply_header(*reply, "Location");
        answer.cookie = node::cookie_set_by(*reply);
        once(answer);
      });
}

std::string AdminClient::Response::error_text() const {
  if (status == 0) return "no answer";
  return body.is_object() ? body.value("error", "") : "";
}

}  // namespace simulation
