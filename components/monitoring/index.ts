export { Monitoring, type MonitoringArgs } from "./monitoring";
export { PrometheusOperator, type PrometheusOperatorArgs } from "./operator";
