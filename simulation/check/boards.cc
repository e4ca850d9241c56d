#include "simulation/check/boards.h"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <vector>

#include "crdt/repository/repository.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/fake/workspace.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/view/board.h"

namespace simulation {
namespace {

using nlohmann::json;

// The ids of the app's other messages start with their kind, as in "notice-3f2a".
bool is_notice_id(std::string_view id) { return id.contains('-'); }

// The position of the board's incident among those of its channel, which its buttons carry.
std::uint32_t number_of(const slack::fake::ChannelMessage& board) {
  const json blocks = json::parse(board.blocks);
  const json& button = blocks.at(blocks.size() - 2).at("elements").at(0);
  return json::parse(button.at("value").get<std::string>()).value("n", 1U);
}

// Returns the board's blocks without the time of rendering. Unless the cluster is `whole`, it omits
// the entire footer.
json stable_content(const std::string& blocks, bool whole) {
  json all = json::parse(blocks);
  json& foot = all.back();
  if (!whole) {
    foot = nullptr;
    return all;
  }
  std::string text = foot.dump();
  foot = text.substr(0, text.find("<!date"));
  return all;
}

// Describes what is wrong with one board, or returns "".
std::string board_error(const slack::fake::ChannelMessage& board, const crdt::Document& document,
                        std::size_t peers) {
  slack::incident::Outlook outlook;
  outlook.peers = outlook.seen = peers;
  const auto drawn =
      slack::incident::draw_board(document, slack::incident::ChannelId().numbered(number_of(board)),
                                  slack::incident::Settings::standard(), outlook);
  const json shown = stable_content(board.blocks, peers > 0);
  const json wanted = stable_content(drawn.text.blocks, peers > 0);
  if (shown == wanted) return "";
  return "shows " + shown.dump() + " instead of " + wanted.dump();
}

std::string board_error(const std::vector<const slack::fake::ChannelMessage*>& boards,
                        const crdt::Document& document, bool followed,
                        const ExpectedBoards& wanted) {
  const std::size_t tasks = slack::incident::read_tasks(document).tasks.size();
  const bool declared = slack::incident::read_incident(document, {}).declared;
  if (boards.empty()) return tasks == 0 && !declared ? "" : "has no board";
  if (boards.size() > 1 && !wanted.channels) {
    return "has " + std::to_string(boards.size()) + " boards";
  }
  std::string wrong;
  for (const slack::fake::ChannelMessage* board : boards) {
    if (board->pinned == followed) {
      wrong = followed ? "keeps an earlier board pinned" : "has a board that is not pinned";
      continue;
    }
    wrong = board_error(*board, document, wanted.peers);
    for (std::size_t peers = 1; peers <= wanted.earlier_peers_max && !wrong.empty(); ++peers) {
      if (board_error(*board, document, peers).empty()) wrong.clear();
    }
    if (wrong.empty()) break;
  }
  return wrong;
}

bool has_key_with_prefix(const AffectedDocuments& affected, std::string_view prefix) {
  return std::ranges::any_of(std::array{&affected.lost, &affected.corrupted, &affected.forked},
                             [&](const AffectedDocuments::Keys* keys) {
                               const auto first = keys->lower_bound(prefix);
                               return first != keys->end() && first->starts_with(prefix);
                             });
}

// Whether a fault has harmed the documents of the incident or its board, or those of the next
// incident in its channel.
bool is_board_affected(const AffectedDocuments& affected, const slack::incident::ChannelId& id) {
  return std::ranges::any_of(std::array{id, id.numbered(id.number() + 1)}, [&](const auto& one) {
    return affected.contains(one.incident_key()) || affected.contains(one.board_key());
  });
}

// A notice may go to a user or to the channel for announcements, and a channel that the app has
// created does not name its incident.
bool is_post_affected(const AffectedDocuments& affected,
                      const slack::fake::SlackWebApi::Posted& posted) {
  if (is_notice_id(post_id(posted.metadata))) {
    return has_key_with_prefix(affected, slack::documents::kNotices.prefix);
  }
  if (posted.channel.starts_with("CNEW")) {
    return has_key_with_prefix(affected, slack::documents::kBoard.prefix);
  }
  const std::string key = slack::fake::SlackWorkspace::document_key(posted.channel);
  return is_board_affected(affected, slack::incident::ChannelId::from_key(key).value());
}

}  // namespace

std::string post_id(std::string_view metadata) {
  constexpr std::string_view kBefore = R"("id":")";
  const std::size_t at = metadata.find(kBefore);
  if (at == std::string_view::npos) return "";
  metadata.remove_prefix(at + kBefore.size());
  return std::string(metadata.substr(0, metadata.find('"')));
}

bool is_board(const slack::fake::ChannelMessage& message) {
  const std::string id = post_id(message.metadata);
  return !id.empty() && !is_notice_id(id);
}

std::set<std::string, std::less<>> channels_after_loss(const Plan& plan) {
  std::set<std::string, std::less<>> channels;
  const bool silent = std::any_of(plan.faults.begin(), plan.faults.end(), stops_nodes_permanently);
  for (const Command& command : plan.commands) {
    if (silent && command.at > plan.options.length) channels.insert(command.channel);
  }
  return channels;
}

std::string wrong_board(const slack::fake::SlackWebApi& slack, node::Store& store,
                        const ExpectedBoards& wanted, const AffectedDocuments& affected,
                        Coverage& coverage) {
  const std::string prefix = slack::documents::kIncident.key(slack::fake::SlackWebApi::kTeam) + "/";
  std::string wrong;
  crdt::Repository repository;
  repository.use(store.begin());
  const auto read =
      repository.scan_documents([&](const std::string& key, const crdt::Document& document) {
        if (!wrong.empty() || !key.starts_with(prefix)) return;
        const auto id = slack::incident::ChannelId::from_key(key).value();
        const auto incident = slack::incident::read_incident(document, id);
        if (!incident.channel || incident.merged_into) return;
        const std::string& channel = incident.channel->channel;
        // A peer that has not heard of a channel's creation stores a board under the channel's id.
        const bool excused = (wanted.channels && !wanted.channels->contains(channel)) ||
                             is_board_affected(affected, id) ||
                             is_board_affected(affected, incident.channel->numbered(id.number()));
        if (!coverage.runs_unless(excused, Check::kBoardsAreCurrent)) return;
        std::vector<const slack::fake::ChannelMessage*> boards;
        bool followed = false;
        for (const slack::fake::ChannelMessage& message : slack.messages(channel)) {
          if (!is_board(message)) continue;
          const std::uint32_t number = number_of(message);
          if (number == id.number()) boards.push_back(&message);
          followed = followed || number == id.number() + 1;
        }
        const std::string found = board_error(boards, document, followed, wanted);
        if (!found.empty()) wrong.append(channel).append(" ").append(found);
      });
  store.abort();
  return read ? wrong : read.error().message;
}

std::string block_id_of_button(const slack::fake::SlackWebApi& slack, std::string_view channel,
                               std::string_view value) {
  for (const slack::fake::ChannelMessage& message : slack.messages(channel)) {
    if (!is_board(message) || message.blocks.empty()) continue;
    for (const json& block : json::parse(message.blocks)) {
      if (!block.contains("elements")) continue;
      for (const json& element : block["elements"]) {
        if (element.value("value", "") == value) return block.value("block_id", "");
      }
    }
  }
  return "";
}

std::size_t ephemeral_count(const slack::fake::SlackWebApi& slack, std::string_view channel,
                            std::string_view user) {
  const auto& messages = slack.messages(channel);
  return static_cast<std::size_t>(std::count_if(
      messages.begin(), messages.end(),
      [&](const slack::fake::ChannelMessage& message) { return message.seen_by == user; }));
}

std::string posted_twice(const slack::fake::SlackWebApi& slack, const AffectedDocuments& affected,
                         Coverage& coverage) {
  std::map<std::string, std::string> seen;  // By metadata: where it was posted.
  for (const slack::fake::SlackWebApi::Posted& posted : slack.posted()) {
    if (posted.metadata.empty()) continue;
    const std::string where = posted.channel + " at " + posted.ts;
    const auto [first, fresh] = seen.emplace(posted.metadata, where);
    const bool excused = !fresh && is_post_affected(affected, posted);
    if (!coverage.runs_unless(excused, Check::kMessageIsPostedOnce) || fresh) continue;
    return posted.metadata + " in " + first->second + " and in " + where;
  }
  return "";
}

}  // namespace simulation
