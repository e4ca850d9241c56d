#include "slack/workspace/chat/front/home_publisher.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/users/lookup.h"
#include "slack/workspace/view/home.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// These keep one opening of App Home from using up the workspace's rate limits.
constexpr int kChannelPagesMax = 5;
constexpr std::size_t kOutsideChannelsMax = 15;
constexpr std::size_t kHomeDocumentsMax = 100;

}  // namespace

void HomePublisher::publish(const Tenant& tenant, const std::string& user) {
  if (shared_.calls_slack) start(std::make_shared<Job>(Job{tenant, user, tenant.installation()}));
}

void HomePublisher::list_incidents(const Tenant& tenant, const std::string& user,
                                   std::function<void(const Message&)> reply) {
  start(std::make_shared<Job>(Job{tenant, user, tenant.installation(), std::move(reply)}));
}

void HomePublisher::list_tasks(const Tenant& tenant, const std::string& user,
                               const ChannelId& direct, std::function<void(const Message&)> reply) {
  start(std::make_shared<Job>(Job{tenant, user, tenant.installation(), std::move(reply), direct}));
}

void HomePublisher::start(const JobPtr& job) {
  if (!job->tenant.organization_wide || !job->tenant.team.empty()) return list_channels(job, "");
  // An organization-wide token needs to be told the workspace.
  users::lookup(context_, {job->installation, job->user},
                [this, job](const users::LookupResult& answer) {
                  if (answer.membership) job->tenant.team = answer.membership->workspace;
                  list_channels(job, "");
                });
}

void HomePublisher::list_channels(const JobPtr& job, const std::string& cursor) {
  nlohmann::json arguments = channel_list_arguments(cursor);
  arguments["user"] = job->user;
  arguments["exclude_archived"] = true;
  const std::string team = job->tenant.organization_wide ? job->tenant.team : "";
  const auto on_page = [this, job](const ApiOutcome& outcome) {
    if (outcome.transient()) {
      if (job->reply) job->reply(*defer_reply().reply);
      return;
    }
    if (outcome.verdict != ApiVerdict::kDone) {
      return send(*job,
                  *reply_with("Slack would not tell me which channels you are in (`" +
                              escaped(outcome.error, 80) + "`). Please tell your Muster operator.")
                       .reply);
    }
    const nlohmann::json page = outcome.json();
    for (const auto& channel : child(page, "channels"))
      job->member_of.insert(string_at(channel, "id"));
    const std::string next = string_at(child(page, "response_metadata"), "next_cursor");
    if (!next.empty() && ++job->pages < kChannelPagesMax) return list_channels(job, next);
    job->direct ? draw(*job) : check_guest(job);
  };
  context_.slack().call_soon({job->installation, kUserChannels}, team_arguments(team, arguments),
                             on_page);
}

// A public channel is not public to the other workspaces of an organization.
void HomePublisher::check_guest(const JobPtr& job) {
  for (const auto& [id, entry] : shared_.directory.entries()) {
    if (entry.open && !job->tenant.organization_wide && id.installation == job->installation &&
        !job->member_of.contains(entry.channel) && job->outside.size() < kOutsideChannelsMax) {
      const auto notices = context_.copy_of(id.notice_key());
      if (notices && notices->winner(kPrivatePath) == nullptr) job->outside.push_back(id);
    }
  }
  if (job->outside.empty()) return draw(*job);
  users::lookup(context_, {job->installation, job->user},
                [this, job](const users::LookupResult& answer) {
                  if (!answer.membership || answer.membership->is_outsider(job->tenant))
                    job->outside.clear();
                  check_next_channel(job);
                });
}

void HomePublisher::check_next_channel(const JobPtr& job) {
  for (; !job->outside.empty(); job->outside.pop_back()) {
    const auto entry = shared_.directory.entries().find(job->outside.back());
    if (entry == shared_.directory.entries().end()) continue;
    const ChannelId channel{job->installation, entry->second.channel};
    const auto is_public = shared_.visibility.find(channel, context_.now().steady);
    if (is_public == true) job->visible.push_back(entry->first);
    if (is_public) continue;
    const auto on_info = [this, job, channel](const ApiOutcome& outcome) {
      shared_.visibility.learn(channel, context_.now().steady, outcome);
      if (outcome.transient()) job->outside.pop_back();
      check_next_channel(job);
    };
    return context_.slack().call_soon({job->installation, kChannelInfo},
                                      json_text({{"channel", channel.channel}}), on_info);
  }
  draw(*job);
}

void HomePublisher::draw(const Job& job) {
  std::vector<HomeEntry> entries;
  const auto add = [&](const ChannelId& id, bool member) {
    auto document = context_.copy_of(id.incident_key());
    if (document) entries.push_back({id, *std::move(document), member});
  };
  for (const auto& [id, entry] : shared_.directory.entries()) {
    if (entries.size() == kHomeDocumentsMax) break;
    // A Slack Connect channel has the same id in every organization that shares it.
    if ((entry.open || entry.may_have(job.user)) && job.member_of.contains(entry.channel) &&
        find_incident(context_, job.tenant, entry.channel) == id.numbered(1)) {
      add(id, true);
    }
  }
  for (const ChannelId& id : job.visible) add(id, false);
  if (job.direct) add(*job.direct, true);
  const Settings& settings = settings_of(context_);
  if (job.direct) return send(job, draw_own_tasks(job.user, entries, settings));
  send(job,
       job.reply ? draw_open_incidents(entries, settings) : draw_home(job.user, entries, settings));
}

void HomePublisher::send(const Job& job, const Message& home) {
  if (job.reply) return job.reply(home);
  context_.slack().call_soon({job.installation, kPublishView},
                             view_arguments("user_id", job.user, kit::home(home.blocks)),
                             [](const ApiOutcome&) {});
}

}  // namespace slack::chat
