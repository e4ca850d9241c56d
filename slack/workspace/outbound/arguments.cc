#include "slack/workspace/outbound/arguments.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"

namespace slack {
namespace {

nlohmann::json with_paging(nlohmann::json arguments, std::string_view cursor) {
  arguments["limit"] = 999;
  if (!cursor.empty()) arguments["cursor"] = cursor;
  return arguments;
}

}  // namespace

std::string team_arguments(std::string_view team, nlohmann::json arguments) {
  if (!team.empty()) arguments["team_id"] = team;
  return json_text(arguments);
}

nlohmann::json creation_arguments(std::string_view name, bool is_private) {
  return {{"name", name}, {"is_private", is_private}};
}

nlohmann::json channel_list_arguments(std::string_view cursor) {
  return with_paging({{"types", "public_channel,private_channel"}}, cursor);
}

std::string channel_arguments(std::string_view channel) {
  return json_text({{"channel", channel}});
}

std::string member_arguments(std::string_view channel, std::string_view cursor) {
  return json_text(with_paging({{"channel", channel}}, cursor));
}

std::string invitation_arguments(std::string_view channel, const std::vector<std::string>& users) {
  std::string list;
  for (const std::string& user : users) list.append(list.empty() ? "" : ",").append(user);
  return json_text({{"channel", channel}, {"users", list}, {"force", true}});
}

std::string topic_arguments(std::string_view channel, std::string_view plain) {
  return json_text({{"channel", channel}, {"topic", escape(plain)}});
}

std::string direct_channel_arguments(std::string_view user) { return json_text({{"users", user}}); }

std::string reaction_arguments(std::string_view channel, std::string_view ts,
                               std::string_view emoji) {
  return json_text({{"channel", channel}, {"timestamp", ts}, {"name", emoji}});
}

std::string upload_arguments(std::string_view file_name, std::size_t bytes) {
  return json_text({{"filename", file_name}, {"length", bytes}});
}

std::string sharing_arguments(std::string_view file_id, std::string_view title,
                              std::string_view channel, std::string_view comment) {
  return json_text({{"files", nlohmann::json::array({{{"id", file_id}, {"title", title}}})},
                    {"channel_id", channel},
                    {"initial_comment", comment}});
}

std::string view_arguments(const char* id_name, std::string_view id, const nlohmann::json& view) {
  return json_text({{id_name, id}, {"view", view}});
}

}  // namespace slack
