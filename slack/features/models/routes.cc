#include "slack/features/models/routes.h"

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/documents.h"

namespace slack::models {
namespace {

constexpr std::string_view kCsvType = "text/csv; charset=utf-8";

nlohmann::json describe_model(const DeclaredModel& model, const Freshness& freshness) {
  constexpr std::string_view kStateNames[] = {"live", "back_filling", "catching_up", "invalid"};
  nlohmann::json out = {{"name", model.name},
                        {"state", kStateNames[static_cast<std::size_t>(freshness.state)]},
                        {"partial", freshness.partial()},
                        {"built_in", model.built_in()}};
  if (freshness.state == ModelState::kBackFilling) {
    out["progress"] = {{"done", freshness.progress.done}, {"total", freshness.progress.total}};
  }
  if (!model.error.empty()) out["error"] = model.error;
  if (model.built_in()) return out;
  out["definition"] = parse_json(model.definition).value_or(nlohmann::json());
  out["set_by"] = model.set_by;
  out["set_at"] = unix_seconds(model.set_at);
  return out;
}

RouteResponse table_response(nlohmann::json about, const Table& table, bool csv) {
  if (csv) {
    return {200, kCsvType, to_csv(table), {{"Muster-Partial", about["partial"].dump()}}};
  }
  about["columns"] = table.columns;
  about["truncated"] = table.truncated;
  nlohmann::json& rows = about["rows"] = nlohmann::json::array();
  for (const auto& cells : table.rows) {
    nlohmann::json& row = rows.emplace_back();
    for (std::size_t i = 0; i < cells.size(); ++i) row[table.columns[i]] = cells[i];
  }
  return json_response(about);
}

RouteResponse list_models(const ReadModels& models, const Catalog& catalog, bool csv) {
  nlohmann::json list = nlohmann::json::array();
  for (const DeclaredModel& model : catalog.models) {
    list.push_back(describe_model(model, models.freshness_of(model.name)));
  }
  if (csv) return {200, kCsvType, to_csv(model_list_table(list))};
  return json_response({{"models", list}});
}

using OnTable = std::function<void(const Table&, const Freshness&)>;

Query totals_query(const DeclaredModel& declared, OnTable on_table) {
  const auto totals = std::make_shared<Totals>();
  return {
      .model = declared.name,
      .add =
          [totals](crdt::BytesView share) {
            const auto part = crdt::decode_monoid<Totals>(share);
            if (part) totals->combine(*part);
            return part.has_value();
          },
      .done = [totals, model = declared.model, on_table = std::move(on_table)](
                  const Freshness& freshness) { on_table(to_table(model, *totals), freshness); }};
}

void show_model(ReadModels& models, const DeclaredModel& model, const RouteRequest& request,
                const Respond& respond) {
  const slack::Form& query = request.query;
  const auto days = crdt::parse_integer<std::uint16_t>(query.at("days"));
  if (query.has("days") && (!model.built_in() || days.value_or(0) == 0)) {
    return respond(error_response(400, "days is a number from 1 to 65535, for the model stats"));
  }
  const OnTable on_table = [model, respond, csv = query.at("format") == "csv"](
                               const Table& table, const Freshness& freshness) {
    respond(table_response(describe_model(model, freshness), table, csv));
  };
  const auto on_stats = [on_table](const StatsResult& result) {
    on_table(to_table(result.stats), result.freshness);
  };
  const auto since =
      days ? unix_seconds(models.context().slack_time() - std::chrono::days(*days)) : 0;
  Query question = model.built_in() ? stats_query(since, on_stats) : totals_query(model, on_table);
  if (request.caller.role != Role::kOperator) {
    question.admits = [](const ShareAccess& access) { return access.privacy == Privacy::kPublic; };
  }
  const auto asked = models.ask(std::move(question));
  if (!asked) respond(error_response(503, asked.error().message));
}

RouteResponse replay_model(ReadModels& models, const DeclaredModel& model,
                           const RouteRequest& request) {
  FeatureContext& context = models.context();
  const bool stored = context.update(documents::kReplay.key(model.name), context.now().wall,
                                     [](crdt::Edit& edit) { edit.write("requested", ""); });
  if (!stored) return error_response(503, "the request could not be stored");
  request.audit({"model.replay", model.name});
  if (const auto catalog = models.catalog(); !catalog) {
    return error_response(503, catalog.error().message + "; try another peer");
  }
  return json_response(describe_model(model, models.freshness_of(model.name)));
}

RouteHandler with_catalog(ReadModels& models,
                          const HandlerOf<const Catalog&, const RouteRequest&>& serve) {
  return [&models, serve](const RouteRequest& request, const Respond& respond) {
    const std::string_view format = request.query.at("format");
    if (!format.empty() && format != "json" && format != "csv")
      return respond(error_response(400, "format must be json or csv"));
    const auto catalog = models.catalog();
    if (!catalog)
      return respond(error_response(503, catalog.error().message + "; try another peer"));
    serve(**catalog, request, respond);
  };
}

RouteHandler with_model(
    ReadModels& models,
    const HandlerOf<ReadModels&, const DeclaredModel&, const RouteRequest&>& serve) {
  return with_catalog(models, [&models, serve](const Catalog& catalog, const RouteRequest& request,
                                               const Respond& respond) {
    const DeclaredModel* model = catalog.find(request.parts.at(0));
    if (model == nullptr) {
      const std::string names = comma_list(catalog.models, &DeclaredModel::name);
      return respond(error_response(404, "there is no such model; the models are " + names));
    }
    if (!model->error.empty())
      return respond(error_response(409, "this peer does not run the model: " + model->error));
    serve(models, *model, request, respond);
  });
}

}  // namespace

Table model_list_table(const nlohmann::json& models, const std::optional<ReaderClock>& reader) {
  const auto time_text = [&](std::int64_t seconds) {
    const crdt::WallTime time{std::chrono::seconds(seconds)};
    return reader ? shown_time(time, *reader) : utc_text(time) + " UTC";
  };
  Table table{{"name", "state", "set_by", "set_at", "description"}};
  for (const nlohmann::json& model : models) {
    const auto set_at = number_at(model, "set_at");
    const nlohmann::json& description =
        model.contains("error") ? model["error"] : child(child(model, "definition"), "description");
    table.rows.push_back(
        {child(model, "name"), child(model, "state"), child(model, "set_by"),
         set_at ? nlohmann::json(time_text(*set_at)) : nlohmann::json(),
         true_at(model, "built_in") ? "Built in: incidents by severity" : description});
  }
  return table;
}

std::vector<Route> model_routes(ReadModels& models) {
  const RouteHandler list =
      with_catalog(models, [&models](const Catalog& catalog, const RouteRequest& request) {
        return list_models(models, catalog, request.query.at("format") == "csv");
      });
  const RouteHandler show = with_model(models, show_model);
  return {
      {"GET", "/models", Access::kReader, "List the read models; ?format=json|csv", list,
       QueryNames({"format"})},
      {"GET", "/models/", Access::kReader, "Read a model's result; ?format=json|csv", show,
       QueryNames({"format", "days"})},
      {"GET", "/api/v1/models", Access::kReader, "Same as /models", list, QueryNames({"format"})},
      {"GET", "/api/v1/models/", Access::kReader, "Same as /models/", show,
       QueryNames({"format", "days"})},
      {"POST", "/replay/", Access::kOperator, "Rebuild a read model on all peers",
       with_model(models, replay_model)}};
}

}  // namespace slack::models
