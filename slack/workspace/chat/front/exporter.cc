#include "slack/workspace/chat/front/exporter.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/postmortem.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/users/lookup.h"

namespace slack::chat {

bool Exporter::start(ExportRequest request) {
  if (running_ == kRunningMax) return false;
  ++running_;
  const auto job = std::make_shared<Job>(Job{std::move(request)});
  call(job, {job->request.installation, kTestAuth}, "{}",
       [this, job](const nlohmann::json& answer) {
         const std::string url = string_at(answer, "url");
         const bool usable = url.starts_with("https://") && url.ends_with('/') &&
                             url.find_first_of("<>|() ") == std::string::npos;
         job->workspace_url = usable ? url : kSlackUrl;
         if (const auto draft = render(*job); !draft) return fail(*job, draft.error().message);
         find_next_name(job);
       });
  return true;
}

crdt::Result<std::string> Exporter::render(Job& job) {
  const ChannelId& id = job.request.id;
  const auto document = context_.copy_of(id.incident_key());
  if (!document) return document.error();
  const auto history = load_history(context_, id, *document);
  if (!history) return history.error();
  const Incident incident = read_incident(*document, id);
  job.channel = incident.channel.value_or(id).channel;
  // Other channels are not looked up: the app may know private ones that the user does not.
  const NameOf name_of = [&job](std::string_view named) {
    const auto known = job.names.find(named);
    if (known != job.names.end()) return known->second;
    const bool wanted = named == job.channel || PersonId(named).is_slack_user();
    if (wanted && job.unnamed.size() < kNamesMax) job.unnamed.emplace(named);
    return std::string();
  };
  const PostmortemSource source{{*document, incident, *history, job.workspace_url},
                                settings_of(context_),
                                context_.slack_time(),
                                name_of,
                                EntryNames(context_)};
  return job.request.format == ExportFormat::kJson ? postmortem_json(source)
                                                   : postmortem_markdown(source);
}

void Exporter::find_next_name(const JobPtr& job) {
  const std::string& installation = job->request.installation;
  if (job->unnamed.empty()) {
    return call(job, {installation, kOpenDirect}, direct_channel_arguments(job->request.user),
                [this, job](const nlohmann::json& answer) {
                  upload(job, string_at(child(answer, "channel"), "id"));
                });
  }
  const std::string id = job->unnamed.extract(job->unnamed.begin()).value();
  const auto named = [this, job, id](const std::string& name, const ApiOutcome& outcome) {
    if (name.empty() && outcome.transient()) return fail(*job, outcome.error);
    job->names[id] = name;
    find_next_name(job);
  };
  if (id != job->channel) {
    return users::lookup(context_, {installation, id}, [named](const users::LookupResult& user) {
      named(user.person.name, user.outcome);
    });
  }
  context_.slack().call_soon({installation, kChannelInfo}, channel_arguments(id),
                             [named](const ApiOutcome& outcome) {
                               named(string_at(child(outcome.json(), "channel"), "name"), outcome);
                             });
}

void Exporter::upload(const JobPtr& job, const std::string& conversation) {
  const auto content = render(*job);
  if (!content) return fail(*job, content.error().message);
  const std::string& installation = job->request.installation;
  const std::string& name = job->names[job->channel];
  const std::uint32_t number = job->request.id.number();
  const std::string file = "postmortem-" + (name.empty() ? job->channel : name) +
                           (number > 1 ? '-' + std::to_string(number) : "") +
                           (job->request.format == ExportFormat::kJson ? ".json" : ".md");
  const auto share = [this, job, conversation, file](const std::string& file_id) {
    call(job, {job->request.installation, kFinishUpload},
         sharing_arguments(file_id, file, conversation,
                           "The postmortem of " + channel_mention(job->channel)),
         [this](const nlohmann::json&) { --running_; });
  };
  call(job, {installation, kStartUpload}, upload_arguments(file, content->size()),
       [this, job, share, bytes = *content](const nlohmann::json& answer) {
         const CallTarget target{.installation = job->request.installation,
                                 .method = kUploadBytes,
                                 .url = string_at(answer, "upload_url")};
         if (target.url.empty()) return fail(*job, "no upload_url");
         call(job, target, bytes,
              [share, id = string_at(answer, "file_id")](const nlohmann::json&) { share(id); });
       });
}

void Exporter::call(const JobPtr& job, const CallTarget& target, std::string arguments,
                    OnAnswer on_answer) {
  context_.slack().call_soon(
      target, std::move(arguments),
      [this, job, on_answer = std::move(on_answer)](const ApiOutcome& outcome) {
        if (outcome.verdict == ApiVerdict::kDone) return on_answer(outcome.json());
        fail(*job, outcome.error + (outcome.scope.empty() ? "" : ": " + outcome.scope));
      });
}

void Exporter::fail(const Job& job, const std::string& reason) {
  --running_;
  context_.warn("the export of " + job.request.id.name() + " failed: " + reason);
  job.request.tell("I couldn't send you the postmortem (`" + escaped(reason, 200) +
                   "`). Please try again, or tell your Muster operator.");
}

}  // namespace slack::chat
