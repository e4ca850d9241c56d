#include "simulation/operators/admin_client.h"

#include <memory>
#include <utility>

namespace simulation {
namespace {

constexpr Duration kAnswerWithin = 5s;

}  // namespace

void AdminClient::ask(NodeIndex peer, const Question& question, OnAnswer then) {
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
  const auto once = [over, then = std::move(then)](const Answer& answer) {
    if (!std::exchange(*over, true)) then(answer);
  };
  scheduler_.after(kAnswerWithin, [once] { once({}); });
  audit_ledger_.sent(request, peer, cluster_.machine(peer).store_generation());
  const node::Uuid uuid = request.uuid;
  cluster_.machine(peer).process().request(
      std::move(request), [this, uuid, once](const auto& reply) {
        if (!reply) return once({});
        Answer answer{reply->status, nlohmann::json::parse(reply->body, nullptr, false)};
        audit_ledger_.answered(uuid, answer.status, answer.body);
        for (const auto& [name, value] : reply->headers) {
          if (name == "Location") answer.location = value;
          if (name == "Set-Cookie") answer.cookie = value.substr(0, value.find(';'));
        }
        once(answer);
      });
}

std::string AdminClient::Answer::error_text() const {
  if (status == 0) return "no answer";
  return body.is_object() ? body.value("error", "") : "";
}

}  // namespace simulation
