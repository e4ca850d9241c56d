#include "simulation/report/people_data.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "slack/fake/workspace.h"

namespace simulation {
namespace {

using nlohmann::json;

std::string text_of_post(const DiagramPost& post, const PageStyle& style) {
  json message{{"text", post.text}};
  if (!post.blocks.empty()) message["blocks"] = json::parse(post.blocks, nullptr, false);
  return node::cli::draw_message(message, style.text);
}

std::string within_seen_limit(const std::string& text) {
  return text.size() <= kSeenBytesMax ? text : text.substr(0, kSeenBytesMax) + " ...";
}

SeenEntry entry_of_command(const Diagram& diagram, const DiagramCommand& command,
                           const PageStyle& style) {
  SeenEntry entry{command.at, command.person, diagram.channel_name(command.channel) + " · ",
                  command.typed, ""};
  if (!command.reply) {
    entry.context += "no reply from " + style.name_of(command.node);
    return entry;
  }
  const DiagramCommand::Reply& reply = *command.reply;
  entry.context += style.name_of(reply.node);
  if (reply.at - command.at > slack::fake::kAnswerMax) {
    entry.context += " · answered after " + std::to_string((reply.at - command.at) / 1s) + " s";
  }
  if (reply.status == 200) {
    entry.shown = node::cli::draw_body(reply.body, style.text);
  } else {
    entry.context += " · refused with HTTP " + std::to_string(reply.status);
  }
  return entry;
}

}  // namespace

std::vector<SeenEntry> seen_entries(const Diagram& diagram, const std::vector<PagedAlert>& alerts,
                                    const PageStyle& style) {
  std::vector<SeenEntry> entries;
  for (const auto& [key, command] : diagram.commands()) {
    entries.push_back(entry_of_command(diagram, command, style));
  }
  for (const DiagramPost& post : diagram.private_posts) {
    entries.push_back(
        {post.posted - kRunBegins, post.place, "private message", "", text_of_post(post, style)});
  }
  for (const PagedAlert& alert : alerts) {
    for (const auto& [at, person] : alert.pages) {
      entries.push_back({at, person, "paged", "", alert.title});
    }
    for (const auto& [at, person] : alert.answers) {
      entries.push_back({at, person, "answered a page", "", alert.title});
    }
  }
  std::ranges::stable_sort(entries, {}, &SeenEntry::at);
  return entries;
}

json entries_data(const std::vector<SeenEntry>& entries, const PageStyle& style) {
  json rows = json::array();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (i >= kSeenEntriesMax / 2 && i + kSeenEntriesMax / 2 < entries.size()) continue;
    const SeenEntry& entry = entries[i];
    rows.push_back({{"at", style.micros(entry.at)},
                    {"person", entry.person},
                    {"context", entry.context},
                    {"typed", within_seen_limit(entry.typed)},
                    {"shown", within_seen_limit(entry.shown)}});
  }
  return {{"left_out", entries.size() - rows.size()}, {"entries", rows}};
}

json people_data(const std::vector<SeenEntry>& entries, const PageStyle& style) {
  std::map<std::string, std::vector<SeenEntry>> by_person;
  for (const SeenEntry& entry : entries) {
    if (!entry.person.empty()) by_person[entry.person].push_back(entry);
  }
  json people = json::array();
  for (const auto& [person, own] : by_person) people.push_back(entries_data(own, style));
  return people;
}

json boards_data(const Diagram& diagram, const PageStyle& style) {
  json boards = json::array();
  for (const DiagramPost& board : diagram.boards) {
    boards.push_back(
        {{"channel", diagram.channel_name(board.place)}, {"text", text_of_post(board, style)}});
  }
  return boards;
}

}  // namespace simulation
