"*":
  converted: id type name summary
  irrelevant: >-
    self html_url description created_at created_by updated_at updated_by deleted_at version limit
    offset more total query http_cal_url web_cal_url
/users*:
  converted: >-
    users email time_zone contact_methods address country_code enabled blacklisted
    notification_rules start_delay_in_minutes contact_method urgency
  irrelevant: >-
    color role avatar_url invitation_sent job_title created_via_sso teams label device_type sounds
    send_short_email send_html_email billed locale license coordinated_incidents
/teams*:
  converted: teams members role
  whole: user
  irrelevant: default_role parent
"*/schedules*":
  converted: >-
    schedules schedule time_zone teams schedule_layers start end rotation_virtual_start
    rotation_turn_length_seconds users restrictions duration_seconds start_day_of_week
    start_time_of_day overrides rotations rotation_id events start_time end_time date_time
    effective_since effective_until recurrence assignment_strategy members member user_id
    shifts_per_member custom_shifts custom_shift_id assignments overridden_member overriding_member
  whole: user final_schedule
  irrelevant: >-
    escalation_policies overrides_subschedule rendered_schedule_entries rendered_coverage_percentage
/escalation_policies:
  converted: >-
    escalation_policies num_loops teams escalation_rules escalation_delay_in_minutes targets
    escalation_rule_assignment_strategy
  irrelevant: services on_call_handoff_notifications privilege
/services*:
  converted: >-
    services status escalation_policy teams auto_resolve_timeout acknowledgement_timeout
    incident_urgency_rule urgency during_support_hours outside_support_hours support_hours time_zone
    days_of_week start_time end_time integrations integration_key integration_email alert_grouping
  whole: rules alert_grouping_parameters auto_pause_notifications_parameters
  irrelevant: last_incident_timestamp addons alert_creation alert_grouping_timeout service vendor
/event_orchestrations*:
  converted: orchestrations team orchestration_path integrations label parameters routing_key
  irrelevant: routes parent migrated_at migrated_by migrated_from migrated_status migrated_via
/event_orchestrations/*/router:
  converted: sets rules disabled conditions expression actions route_to catch_all
/event_orchestrations/*/global:
  whole: sets catch_all
/event_orchestrations/services/*:
  whole: sets catch_all
/rulesets*:
  whole: rulesets rules
/maintenance_windows:
  converted: maintenance_windows start_time end_time services
  irrelevant: sequence_number teams
/incidents*:
  whole: incidents alerts log_entries
