// `muster page`: pages a person, a team or a service, with a reason.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include "node/cli/common/directory.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/data/commands.h"
#include "node/findings/fields.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/render/phrases.h"

namespace node::cli {
namespace {

struct PageOptions {
  AdminOptions admin;
  std::string to;
  std::vector<std::string> words;
  std::string incident;
  bool json = false;
};

int send_page(const PageOptions& options, AdminClient& client) {
  std::string reason;
  for (const std::string& word : options.words) reason.append(reason.empty() ? "" : " ") += word;
  const std::string incident(slack::trim(options.incident));
  if (!incident.empty() && (std::ranges::count(incident, '/') != 1 ||
                            incident.find_first_of(" ?#\r\n") != incident.npos))
    return failed(crdt::Error("--incident: expected an id from `muster ir list`"), kUnusable);
  const std::string title = slack::plain_text(slack::incident::excerpt(slack::escape(reason)));
  const auto page = [&](const std::string& to) {
    return incident.empty() ? client.ask("POST", "/api/v1/incidents",
                                         {{"title", title}, {"reason", reason}, {"page", to}})
                            : client.ask("POST", "/api/v1/incidents/" + incident + "/pages",
                                         {{"to", to}, {"reason", reason}});
  };
  // The peer also knows addresses and former names, so it gets the name as typed first.
  auto result = page(options.to);
  int failure = client.failure();
  if (!result && failure != kUnusable) return failed(result.error(), failure);
  const Directory directory = Directory::load_or_empty(client);
  const Directory::Lists lists{"services", "policies", "schedules", "teams", "people"};
  const bool is_unknown = !result && result.error().message.contains("there is no person");
  auto whom = directory.complete(lists, options.to);
  if (is_unknown && !whom) return failed(whom.error(), kUnusable);
  if (is_unknown && !whom->empty()) {
    result = page(*whom);
    failure = client.failure();
  }
  if (!result) return failed(result.error(), failure);
  const bool has_key = whom && (is_unknown || *whom == slack::to_lower(options.to));
  std::string text =
      "Paging " + (has_key ? directory.shown(lists, *whom) : slack::escape_control(options.to)) +
      ", in the incident " + fields::text_at(slack::child(*result, "incident"), "id") + ".\n";
  for (const std::string& remark : fields::texts_at(*result, "remarks"))
    text.append(remark) += '\n';
  std::cout << (options.json ? slack::json_text(*result) + '\n' : text);
  return kDone;
}

}  // namespace

void add_page(CLI::App& app, Action& action) {
  const auto options = std::make_shared<PageOptions>();
  CLI::App* command = app.add_subcommand("page", "Page a person, a team or a service");
  command
      ->add_option("whom", options->to, "Their name or its beginning. Also a policy or a schedule")
      ->required();
  command->add_option("reason", options->words, "What is wrong")->required();
  command->add_option("--incident", options->incident,
                      "Page in this incident. By default, the reason is a new one's title");
  add_peer_action(*command, options, action, send_page);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer("Example:\n  muster page 'Checkout API' 'Refunds fail since the last deploy'");
}

}  // namespace node::cli
